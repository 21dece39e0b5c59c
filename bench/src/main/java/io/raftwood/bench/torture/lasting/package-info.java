/**
 * Runs with lasting faults, under which a sound majority must serve.
 *
 * <p>Belongs here: their schedule, and the probes of service and health. Does not belong here: the
 * faults and their bounds (see {@code fault}), the verdicts (see {@code check}).
 */
package io.raftwood.bench.torture.lasting;
