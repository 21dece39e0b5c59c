/**
 * Joining a cluster: a node's identity on disk, its startup handshake, and the detection of its
 * removal. {@link io.raftwood.membership.join.JoinRules} decides, as a pure function.
 */
package io.raftwood.membership.join;
