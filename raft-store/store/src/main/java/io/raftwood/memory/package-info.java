/**
 * The plan of a node's heap, and the budgets that enforce it. Working memory is the heap that
 * apply, queries and the replication of large entries take while they run, bounded for all groups
 * of a process together. It decides when work runs, never its result.
 */
package io.raftwood.memory;
