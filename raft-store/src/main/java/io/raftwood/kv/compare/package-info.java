/**
 * Reads that ask the replicas of a group for one record and compare their answers, as hustdb's
 * {@code get2} does.
 *
 * <p>Belongs here: whom to ask, and when a difference is a divergence. Does not belong here: rows,
 * HTTP, threads.
 */
package io.raftwood.kv.compare;
