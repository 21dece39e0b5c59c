/** Redis commands on lists. */
package io.raftwood.redis.machine.list;
