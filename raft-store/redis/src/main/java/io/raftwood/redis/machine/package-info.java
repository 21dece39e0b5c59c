/**
 * The state machine of Redis commands, and the table that lists them. The packages below implement
 * them, by data type. Deterministic: see {@link io.raftwood.raft.machine.Machine}.
 */
package io.raftwood.redis.machine;
