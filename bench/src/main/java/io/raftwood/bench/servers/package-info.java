/**
 * The servers that benchmarks start, ask and take away again: Raftwood's and those of others. A new
 * kind is a {@link io.raftwood.bench.servers.Peer}, named in {@link
 * io.raftwood.bench.servers.Software}.
 */
package io.raftwood.bench.servers;
