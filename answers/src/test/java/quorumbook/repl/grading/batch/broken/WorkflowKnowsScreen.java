package quorumbook.repl.grading.batch.broken;

import quorumbook.repl.page.Screen;

record WorkflowKnowsScreen(Screen screen) {}
