/**
 * Reads and edits JSON documents in their stored text, without a tree: a value is a range of the
 * text, and an edit is a splice. Results and steps are part of the log's format. Methods throw a
 * {@link io.raftwood.redis.RedisSyntaxException} that has the reply.
 */
package io.raftwood.redis.json;
