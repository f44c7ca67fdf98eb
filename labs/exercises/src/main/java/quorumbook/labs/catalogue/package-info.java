/** The list of all built-in exercises. It does not depend on how an exercise is run or shown. */
@NullMarked
package quorumbook.labs.catalogue;

import org.jspecify.annotations.NullMarked;
