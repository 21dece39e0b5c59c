/**
 * Unsafe recovery after the permanent loss of a group's majority: the state of the survivors'
 * disks, the choice of a log for each group, and the protocol between survivors.
 *
 * <p>Belongs here: plain values, the plan, its messages. Does not belong here: touching disks and
 * logs (see {@code server}) or talking to the operator (see {@code cli}).
 */
package io.raftwood.recovery;
