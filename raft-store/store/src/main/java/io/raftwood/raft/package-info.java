/**
 * The port to consensus: requests to a group, and their results.
 *
 * <p>Belongs here: commands and queries as bytes, the group and its replicas, settings that are not
 * JRaft's. Does not belong here: what happens to a command ({@code raft.queue}, {@code raft.entry},
 * {@code raft.apply}), JRaft ({@code raft.jraft}), records, trees, HTTP.
 */
package io.raftwood.raft;
