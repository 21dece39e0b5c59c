/**
 * Histories of concurrent operations on hustdb records, and their linearizability checker.
 *
 * <p>Belongs here: operations, their recording, sequential models, checkers. Does not belong here:
 * how an operation is executed (see {@code client}), faults, processes.
 */
package io.raftwood.bench.history;
