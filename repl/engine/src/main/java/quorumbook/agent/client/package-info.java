/**
 * Detects the creation of each ZooKeeper or Kafka client from what the client logs. It refuses addresses outside the exercise's cluster,
 * and records the settings. The entry point is {@link quorumbook.agent.client.Slf4jProvider}.
 *
 * <p>Runs in an agent JVM, on whichever thread logs. It holds nothing that must be closed. The workbook also uses
 * {@link quorumbook.agent.client.TutorialAddress}, for the tools.
 */
@NullMarked
package quorumbook.agent.client;

import org.jspecify.annotations.NullMarked;
