/**
 * {@code raftwood bench sweep}: the CPU time of every family of operations at a small and a large
 * size, beside other servers. The resource {@code lines.txt} has the operations and their data.
 */
package io.raftwood.bench.sweep;
