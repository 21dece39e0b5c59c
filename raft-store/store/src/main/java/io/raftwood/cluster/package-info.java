/**
 * The cluster map: the nodes, the groups and the desired placement of replicas.
 *
 * <p>Belongs here: its values and their encoding. Does not belong here: changes to the map ({@code
 * cluster.command}, {@code cluster.machine}), executing a placement ({@code membership}).
 */
package io.raftwood.cluster;
