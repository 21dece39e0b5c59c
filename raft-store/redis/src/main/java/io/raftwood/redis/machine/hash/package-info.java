/** The commands that set hash fields, and those on their expiries. */
package io.raftwood.redis.machine.hash;
