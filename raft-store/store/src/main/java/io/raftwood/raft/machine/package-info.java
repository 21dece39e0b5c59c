/** The state machine interface: deterministic code that applies the commands of one family. */
package io.raftwood.raft.machine;
