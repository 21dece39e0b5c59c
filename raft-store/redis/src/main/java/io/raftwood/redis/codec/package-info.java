/**
 * Commands and replies of Redis as bytes, in the log and between nodes. {@code
 * docs/internals/formats} has them byte by byte; they may not change within a format.
 */
package io.raftwood.redis.codec;
