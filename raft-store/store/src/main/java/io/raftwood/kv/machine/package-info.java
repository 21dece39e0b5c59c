/**
 * The state machines of records: {@link io.raftwood.kv.machine.KvMachine} for hustdb's commands and
 * queries, {@link io.raftwood.kv.machine.SweepMachine} for the work of a split, and the tasks and
 * the archive that go with them.
 *
 * <p>Commands run on the group's apply thread, queries on any thread. All state is in the tablet.
 */
package io.raftwood.kv.machine;
