/**
 * The Redis endpoint: opens the ports, and assembles the packages below it.
 *
 * <p>A request goes through {@code RedisConnection} (bytes), {@code RequestQueue} (order) and
 * {@code Dispatcher} (route). Everything else about a connection happens on its I/O thread.
 */
package io.raftwood.server.redis;
