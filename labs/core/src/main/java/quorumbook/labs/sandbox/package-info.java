/**
 * The interface of the sandbox: JVMs for untrusted code, which can be paused and killed, and which report why they exited. It does not
 * depend on the code that runs in them, or on Docker.
 */
@NullMarked
package quorumbook.labs.sandbox;

import org.jspecify.annotations.NullMarked;
