/**
 * Listings and figures over all groups: each group is asked for its part, and the parts are joined.
 *
 * <p>Belongs here: the order of the questions, cursors, how fresh the whole answer is. Does not
 * belong here: rows, HTTP, threads.
 */
package io.raftwood.kv.scan;
