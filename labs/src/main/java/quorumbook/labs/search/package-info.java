/** Chooses the cases of a fault search, and lists the steps of one that failed. It only computes: the kit runs the cases. */
@NullMarked
package quorumbook.labs.search;

import org.jspecify.annotations.NullMarked;
