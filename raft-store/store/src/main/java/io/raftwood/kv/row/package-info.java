/**
 * The rows of records in a tablet: their keys and values, the counters of each table, the
 * databases' prefixes, and the rank index of hustdb's sorted sets. Objects and state machines are
 * built on these.
 */
package io.raftwood.kv.row;
