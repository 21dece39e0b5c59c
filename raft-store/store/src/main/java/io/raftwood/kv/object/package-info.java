/**
 * The rows of Redis objects (hashes, sets, sorted sets, lists and streams), and strings as Redis
 * commands see them. A {@code Found...} class reads from a view; a {@code Stored...} class writes
 * within one command.
 */
package io.raftwood.kv.object;
