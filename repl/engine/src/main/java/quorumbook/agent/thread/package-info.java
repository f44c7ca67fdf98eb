/**
 * Starts the agent's threads. The entry point is {@link quorumbook.agent.thread.StoppableTask}, which runs code that the agent does not
 * control. {@code Daemons} starts the agent's own threads.
 *
 * <p>Runs in an agent JVM, and {@code Daemons} also in the workbook's end of a tunnel. The thread that executes a command waits for its
 * task, and the thread that reads frames may stop it. Threads exit by themselves or with the JVM.
 */
@NullMarked
package quorumbook.agent.thread;

import org.jspecify.annotations.NullMarked;
