/** The encoding of log entries, bundles and kernel commands. */
package io.raftwood.raft.entry;
