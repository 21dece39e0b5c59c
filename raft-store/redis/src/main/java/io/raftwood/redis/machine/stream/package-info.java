/** Redis commands on streams and their consumer groups. */
package io.raftwood.redis.machine.stream;
