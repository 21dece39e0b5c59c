/**
 * The sizes of tables and trees, for operators: each group is queried, and the parts are merged.
 *
 * <p>Belongs here: the queries, their bounds, the samples of database 0. Does not belong here: the
 * counting at apply, limits, HTTP.
 */
package io.raftwood.kv.size;
