/**
 * {@code raftwood bench compare} and {@code bench cold}: the same load on Raftwood and on its
 * peers, in turn, on this machine.
 */
package io.raftwood.bench.compare;
