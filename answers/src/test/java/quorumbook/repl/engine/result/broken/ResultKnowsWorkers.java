package quorumbook.repl.engine.result.broken;

import quorumbook.repl.engine.worker.LearnerPrograms;

record ResultKnowsWorkers(LearnerPrograms used) {}
