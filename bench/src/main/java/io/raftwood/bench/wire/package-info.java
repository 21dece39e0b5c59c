/**
 * The wire protocols of the load generator: request encoding and response framing for each server.
 * A new protocol is a {@link io.raftwood.bench.wire.Dialect}.
 *
 * <p>Belongs here: bytes. Does not belong here: sockets, timing, statistics (see {@code load}).
 */
package io.raftwood.bench.wire;
