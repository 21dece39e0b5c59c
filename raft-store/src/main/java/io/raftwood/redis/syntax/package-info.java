/**
 * What the words of a client mean: {@link io.raftwood.redis.syntax.RedisSyntax} makes commands of
 * them, or refuses them as Redis does. Nothing here looks at stored data.
 */
package io.raftwood.redis.syntax;
