/**
 * What the coordinator and the workers of a distributed grading run share: connection, topics and messages.
 *
 * <p>The jobs topic has a {@code Job} for each submission. The results topic has each {@code JobResult} with the history and the server logs,
 * split into {@code Chunk}s, and a {@code WorkerStatus} of each worker at least every 5 seconds. Messages are not stored data, and may change
 * with the version.
 */
@NullMarked
package quorumbook.repl.grading.queue;

import org.jspecify.annotations.NullMarked;
