/**
 * The cluster under test: server processes, their files and their admin endpoints.
 *
 * <p>Belongs here: starting, killing, pausing and wiping nodes, and how they exit when their disks
 * fail. Does not belong here: the network between them (see {@code network}), the schedule (see
 * {@code fault}).
 */
package io.raftwood.bench.torture.cluster;
