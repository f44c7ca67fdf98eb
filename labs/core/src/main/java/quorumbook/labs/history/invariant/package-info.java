/**
 * Reusable invariants over histories, each named after its claim. They need no clock or cluster, and do not depend on exercises. A check
 * chooses an invariant and the minimum activity that the history must contain.
 */
@NullMarked
package quorumbook.labs.history.invariant;

import org.jspecify.annotations.NullMarked;
