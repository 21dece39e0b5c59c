/** Size limits of Redis databases: measuring, stopping writes, and choosing the keys to evict. */
package io.raftwood.redis.eviction;
