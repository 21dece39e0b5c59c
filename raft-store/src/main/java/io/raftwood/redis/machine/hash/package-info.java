/** The commands on hash fields that expire. Older hash commands share their code with sets. */
package io.raftwood.redis.machine.hash;
