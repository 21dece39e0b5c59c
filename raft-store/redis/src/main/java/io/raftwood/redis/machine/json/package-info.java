/** The commands of JSON documents, as RedisJSON has them. */
package io.raftwood.redis.machine.json;
