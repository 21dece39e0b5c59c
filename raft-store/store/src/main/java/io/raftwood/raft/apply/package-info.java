/**
 * The apply layer: applies committed entries to state machines, evaluates queries, and refuses
 * commands that a group cannot accept before they enter the log.
 */
package io.raftwood.raft.apply;
