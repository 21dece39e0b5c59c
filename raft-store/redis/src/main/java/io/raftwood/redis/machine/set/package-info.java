/** Redis commands on sets, and the reads and removals that hashes share with them. */
package io.raftwood.redis.machine.set;
