/** The durable storage of a replica's log, term and vote, behind JRaft's interfaces. */
package io.raftwood.raft.jraft.log;
