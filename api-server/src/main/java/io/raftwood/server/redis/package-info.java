/**
 * The port for clients of Redis: connections, the order of their calls, what a client asks about
 * its connection or the node. Calls about data go to {@link io.raftwood.redis.store.RedisStore}.
 *
 * <p>A call goes through {@code RedisConnection} (bytes), {@code RequestQueue} (order) and {@code
 * OffloadingStore} (threads). Everything else about a connection happens on its I/O thread.
 */
package io.raftwood.server.redis;
