/**
 * Runs Kafka's tools in an agent JVM. The entry point is {@link quorumbook.repl.engine.tools.kafka.KafkaTools}, and the code in the agent
 * JVM is in {@code agent.tools}.
 *
 * <p>Runs in the workbook, on the thread of the input or of a background job. Output arrives on the threads of {@code engine.jvm}. Closing
 * {@code KafkaTools} closes its JVM or returns it to {@link quorumbook.repl.engine.tools.kafka.ToolsJvmCache}, which its own creator closes.
 */
@NullMarked
package quorumbook.repl.engine.tools.kafka;

import org.jspecify.annotations.NullMarked;
