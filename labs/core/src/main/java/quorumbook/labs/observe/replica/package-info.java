/** The records in each Kafka replica's files, and those that it has discarded. They are shown, and never judged. */
@NullMarked
package quorumbook.labs.observe.replica;

import org.jspecify.annotations.NullMarked;
