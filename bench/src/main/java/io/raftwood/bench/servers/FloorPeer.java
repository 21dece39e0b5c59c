package io.raftwood.bench.servers;

import io.raftwood.bench.load.FloorProcess;
import io.raftwood.bench.load.ServerProcesses;
import io.raftwood.bench.wire.Dialect;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Empty handlers on Raftwood's HTTP library: the lower bound for a request's cost. Comparing three
 * processes with one shows what it costs on this machine to spread requests over processes.
 */
public final class FloorPeer implements Peer {
  private final List<FloorProcess> servers = new ArrayList<>();
  private final ComparedWorkload beside;

  private FloorPeer(ComparedWorkload beside) {
    this.beside = beside;
  }

  public static FloorPeer start() throws IOException {
    return start(1, ComparedWorkload.GET_PLAIN);
  }

  /** Starts so many, which have their turns in the rounds of the reads {@code beside}. */
  public static FloorPeer start(int processes, ComparedWorkload beside) throws IOException {
    FloorPeer peer = new FloorPeer(beside);
    try {
      while (peer.servers.size() < processes) {
        peer.servers.add(FloorProcess.start());
      }
      return peer;
    } catch (IOException e) {
      peer.close();
      throw e;
    }
  }

  @Override
  public String name() {
    return servers.size() == 1 ? "http-floor" : "http-floor-" + servers.size();
  }

  @Override
  public String durability() {
    return servers.size() == 1
        ? "one process that stores nothing"
        : servers.size() + " processes that store nothing";
  }

  @Override
  public List<InetSocketAddress> endpoints() {
    return servers.stream().map(FloorProcess::endpoint).toList();
  }

  @Override
  public ServerProcesses processes() {
    return new ServerProcesses(
        servers.stream().flatMap(server -> server.processes().pids().stream()).toList());
  }

  @Override
  public Dialect dialect() {
    return Dialect.HUSTDB;
  }

  @Override
  public boolean compilesItself() {
    return true;
  }

  @Override
  public boolean offers(ComparedWorkload workload) {
    return workload == beside;
  }

  @Override
  public Optional<String> consistency(ComparedWorkload workload) {
    return Optional.empty();
  }

  @Override
  public void close() {
    servers.forEach(FloorProcess::close);
  }
}
