/**
 * The network of the cluster under test, and its faults.
 *
 * <p>Belongs here: namespaces, links, packet rules, and detecting what this machine supports. Does
 * not belong here: the servers (see {@code cluster}), the schedule (see {@code fault}).
 */
package io.raftwood.bench.torture.network;
