package quorumbook.repl.batch.broken;

import quorumbook.repl.page.Screen;

record WorkflowKnowsScreen(Screen screen) {}
