/** What an exercise is written with. {@link quorumbook.labs.kit.Exercise} is the place to start. */
@NullMarked
package quorumbook.labs.kit;

import org.jspecify.annotations.NullMarked;
