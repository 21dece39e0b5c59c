/**
 * The route of a data command on the client's node: {@link
 * io.raftwood.server.redis.store.Dispatcher}, and its steps for long reads, scripts and {@code
 * RESTORE}.
 */
package io.raftwood.server.redis.store;
