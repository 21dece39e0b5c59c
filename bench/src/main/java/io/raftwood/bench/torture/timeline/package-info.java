/**
 * The timeline of a run: operations, faults, leaders, notes.
 *
 * <p>Belongs here: recording it, waiting. Does not belong here: what operations mean (see {@code
 * workload}), checks (see {@code check}), drawing (see {@code report}).
 */
package io.raftwood.bench.torture.timeline;
