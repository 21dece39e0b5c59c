/** Transactions: conditions on records, the steps to execute, and their results. */
package io.raftwood.raft.transaction;
