/** The troubleshooting exercise zookeeper/missing-server. */
@NullMarked
package quorumbook.labs.zookeeper.missingserver;

import org.jspecify.annotations.NullMarked;
