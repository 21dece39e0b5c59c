/** The synchronization of replicated time with the voters' wall clocks, also after outages. */
package io.raftwood.raft.time;
