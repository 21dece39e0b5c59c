/**
 * The workloads: what clients do under faults, and the invariants of their histories.
 *
 * <p>Belongs here: the requests for each kind of data, the meaning of their responses, the checks
 * of one workload. Does not belong here: faults, checks of the cluster as a whole.
 */
package io.raftwood.bench.torture.workload;
