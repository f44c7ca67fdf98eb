package quorumbook.agent.protocol.broken;

import quorumbook.agent.worker.Workers;

record ProtocolKnowsWorkers(Workers used) {}
