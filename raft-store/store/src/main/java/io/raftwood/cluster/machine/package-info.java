/** The state machine of the group {@code meta}, which applies commands to the cluster map. */
package io.raftwood.cluster.machine;
