/**
 * Fault injection into a cluster under load, driven by a seed.
 *
 * <p>Belongs here: kinds of faults, their targets and their schedule. Does not belong here: how a
 * process is killed (see {@code cluster}) or a packet dropped (see {@code network}).
 */
package io.raftwood.bench.torture.fault;
