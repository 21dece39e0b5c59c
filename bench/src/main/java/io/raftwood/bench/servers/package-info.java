/**
 * The servers that benchmarks start and stop: Raftwood and other stores. A new kind is a {@link
 * io.raftwood.bench.servers.Peer}, named in {@link io.raftwood.bench.servers.Software}.
 */
package io.raftwood.bench.servers;
