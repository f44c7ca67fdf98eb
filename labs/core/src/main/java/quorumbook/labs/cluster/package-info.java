/**
 * The cluster API that all backends implement: the nodes, their addresses, the actions on them, and the proofs of those actions. The
 * package does not depend on processes or containers, whose backends are found by {@code ServiceLoader}, or on exercises and lessons.
 */
@NullMarked
package quorumbook.labs.cluster;

import org.jspecify.annotations.NullMarked;
