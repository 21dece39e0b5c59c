/** The commands of Bloom filters, as RedisBloom has them. */
package io.raftwood.redis.machine.bloom;
