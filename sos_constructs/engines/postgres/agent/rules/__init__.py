"""What the agent decides, one behaviour in each module. A rule is a pure function: ``decide(memory, view)`` returns its new memory and its actions."""
