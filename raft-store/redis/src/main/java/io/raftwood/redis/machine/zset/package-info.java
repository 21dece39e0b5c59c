/** Redis commands on sorted sets. */
package io.raftwood.redis.machine.zset;
