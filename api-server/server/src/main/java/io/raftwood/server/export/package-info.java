/** An RDB file of the whole cluster, which a node writes for {@code redis-cli --rdb}. */
package io.raftwood.server.export;
