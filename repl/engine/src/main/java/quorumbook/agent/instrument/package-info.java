/**
 * The methods that {@code repl.engine.instrument} makes the learner's classes call, in every agent JVM. The hooks that only workers have
 * are in {@code agent.worker} and {@code agent.trace}. Each class is an entry point.
 *
 * <p>Any thread of the learner's code calls them. They close nothing; {@code agent.snippet} closes the tracked resources.
 */
@NullMarked
package quorumbook.agent.instrument;

import org.jspecify.annotations.NullMarked;
