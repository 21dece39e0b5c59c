/** Redis commands on sets and hashes, which share their rows. */
package io.raftwood.redis.machine.set;
