/** The failures of requests to a group. The exception type says whether a retry is safe. */
package io.raftwood.raft.failure;
