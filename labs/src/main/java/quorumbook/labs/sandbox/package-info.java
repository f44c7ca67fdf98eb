/** Containers for untrusted code. They implement {@code labs.cell}, and share the Docker client with the cluster backend. */
@NullMarked
package quorumbook.labs.sandbox;

import org.jspecify.annotations.NullMarked;
