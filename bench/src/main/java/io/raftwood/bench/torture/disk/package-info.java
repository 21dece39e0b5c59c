/**
 * The nodes' disks: ordinary directories, or a small file system per node whose power can be cut.
 *
 * <p>Belongs here: creating, failing and restoring them. Does not belong here: when that happens
 * (see {@code fault}).
 */
package io.raftwood.bench.torture.disk;
