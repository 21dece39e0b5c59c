/** How a leader keeps replicated time near the wall clocks of its voters, across outages too. */
package io.raftwood.raft.time;
