package quorumbook.agent.broken;

import quorumbook.repl.engine.Output;

record AgentKnowsWorkbook(Output used) {}
