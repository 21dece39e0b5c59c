/**
 * The syntax of Redis commands: {@link io.raftwood.redis.syntax.RedisSyntax} parses a client's
 * arguments, or rejects them as Redis does. Nothing here reads stored data.
 */
package io.raftwood.redis.syntax;
