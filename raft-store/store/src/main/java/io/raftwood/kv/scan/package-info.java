/**
 * Cluster-wide scans and statistics: each group is queried for its part, and the parts are merged.
 *
 * <p>Belongs here: the order of the queries, cursors, the freshness of the result. Does not belong
 * here: rows, HTTP, threads.
 */
package io.raftwood.kv.scan;
