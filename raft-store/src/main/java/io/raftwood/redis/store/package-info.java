/**
 * {@link io.raftwood.redis.store.RedisStore} brings commands to their groups and gives the reply.
 * Commands that need several steps or groups, such as {@code SCAN}, are put together here.
 */
package io.raftwood.redis.store;
