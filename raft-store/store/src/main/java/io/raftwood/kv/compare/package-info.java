/**
 * Replica comparison: reads one record from two replicas and compares the copies, as hustdb's
 * {@code get2} does.
 *
 * <p>Belongs here: the choice of replicas, and when a difference is a divergence. Does not belong
 * here: rows, HTTP, threads.
 */
package io.raftwood.kv.compare;
