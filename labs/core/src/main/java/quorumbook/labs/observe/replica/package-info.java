/** Reads the records in each Kafka replica's files, and detects those that it has discarded. They are only shown, and never judged. */
@NullMarked
package quorumbook.labs.observe.replica;

import org.jspecify.annotations.NullMarked;
