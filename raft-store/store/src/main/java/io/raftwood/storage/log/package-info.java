/**
 * A segmented log: appended, synced, read by number, cut at both ends. The Raft logs of all groups
 * are kept so; this package knows nothing of Raft. The bytes: {@code docs/internals/formats}.
 */
package io.raftwood.storage.log;
