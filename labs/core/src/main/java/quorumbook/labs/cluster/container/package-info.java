/**
 * Runs clusters as containers on a Docker engine. The package manages images, networks and nodes, and removes the leftovers of dead runs.
 * Testcontainers provides the connection to the engine, and Ryuk where that is available. The servers are started with plain {@code java}.
 * The package does not depend on the contents of a configuration (see {@code cluster.config}), or on exercises and lessons.
 */
@NullMarked
package quorumbook.labs.cluster.container;

import org.jspecify.annotations.NullMarked;
