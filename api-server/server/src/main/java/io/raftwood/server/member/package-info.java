/**
 * This node as a member of its cluster: the handshake, its replicas' placement, feature levels, and
 * the other tasks that follow the cluster map.
 */
package io.raftwood.server.member;
