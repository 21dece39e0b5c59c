/**
 * Decorators of {@link io.raftwood.redis.store.RedisStore} on the client's node: threads for long
 * reads, the pause of scripts that hit a limit, and lock scripts below the feature level of Lua.
 */
package io.raftwood.server.redis.store;
