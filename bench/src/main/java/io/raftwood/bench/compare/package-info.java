/**
 * {@code raftwood bench compare}, {@code cold} and {@code settle}: the same load on Raftwood and on
 * its peers, in turn, on this machine.
 */
package io.raftwood.bench.compare;
