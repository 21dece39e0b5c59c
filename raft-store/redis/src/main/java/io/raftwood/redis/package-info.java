/**
 * Redis commands and replies as values. Redis strings are the keys of {@code kv}.
 *
 * <p>Belongs here: commands, their limits and their error replies. Does not belong here: sockets,
 * RESP framing, connection commands.
 */
package io.raftwood.redis;
