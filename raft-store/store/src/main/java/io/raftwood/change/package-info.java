/**
 * Change capture: the changes that state machines report, and the ring of the most recent ones.
 *
 * <p>Belongs here: a change, its position in the order of its group, filters, the ring that keeps
 * them on a replica. Does not belong here: what machines do (they report to a sink), other nodes
 * and watchers (see {@code watch}).
 */
package io.raftwood.change;
