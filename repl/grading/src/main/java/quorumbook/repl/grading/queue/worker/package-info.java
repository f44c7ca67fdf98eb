/** The queue worker, which takes jobs from a Kafka share group, judges them and sends the results to the coordinator. */
@NullMarked
package quorumbook.repl.grading.queue.worker;

import org.jspecify.annotations.NullMarked;
