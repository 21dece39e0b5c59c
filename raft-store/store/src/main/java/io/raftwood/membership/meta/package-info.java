/**
 * A node's access to the cluster map: the newest map it has seen, and the forwarding of commands to
 * the leader of the group {@code meta}.
 */
package io.raftwood.membership.meta;
