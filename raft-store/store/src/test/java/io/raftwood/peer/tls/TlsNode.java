package io.raftwood.peer.tls;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.peer.NodeAddress;
import io.raftwood.peer.PeerException;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.raft.jraft.JRaftRuntime;
import io.raftwood.tls.OpenConnections;
import io.raftwood.tls.TlsFiles;
import io.raftwood.tls.TlsIdentity;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLContext;

/** The Raft port of a node, with a cluster map that the test writes. */
final class TlsNode implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  final NodeAddress address = new NodeAddress("127.0.0.1", FreePorts.take(1).get(0));
  final Map<String, NodeAddress> map = new ConcurrentHashMap<>();
  final Map<String, Long> certificatesFrom = new ConcurrentHashMap<>();
  final List<String> predecessors = new CopyOnWriteArrayList<>();
  final AtomicLong epoch = new AtomicLong(1);
  final List<String> log = new CopyOnWriteArrayList<>();
  final AtomicInteger served = new AtomicInteger();
  final Optional<PeerTls> tls;
  final JRaftRuntime runtime;

  /** A node called {@code name} that shows the certificate in {@code files}. */
  TlsNode(String name, TlsMigrationStage pass, TlsFiles files) {
    this(name, pass, TlsIdentity.load(files));
  }

  private TlsNode(String name, TlsMigrationStage pass, TlsIdentity identity) {
    this(name, pass, identity.context(), identity.connections());
  }

  TlsNode(String name, TlsMigrationStage pass, SSLContext context, OpenConnections connections) {
    tls =
        pass == TlsMigrationStage.OFF
            ? Optional.empty()
            : Optional.of(new PeerTls(pass, context, connections, name, new Names(), log::add));
    runtime = new JRaftRuntime(address, tls);
    runtime.serve(
        PeerMessageKind.HELLO,
        request -> {
          served.incrementAndGet();
          return CompletableFuture.completedFuture(request);
        });
    runtime.start();
  }

  /** Has both know each other under these names. */
  static void introduce(String oneName, TlsNode one, String otherName, TlsNode other) {
    for (TlsNode node : List.of(one, other)) {
      node.map.put(oneName, one.address);
      node.map.put(otherName, other.address);
    }
  }

  /** Whether {@code other} answers. */
  boolean reaches(TlsNode other) {
    return call(other.address, PATIENCE).join().equals(Bytes.of(7));
  }

  /** Whether {@code other} answers now. */
  boolean replied(TlsNode other) {
    return call(other.address, PATIENCE).handle((reply, failure) -> failure == null).join();
  }

  /** Why {@code other} does not answer. */
  PeerException failure(TlsNode other) {
    return failure(call(other.address, PATIENCE));
  }

  static PeerException failure(CompletableFuture<Bytes> call) {
    try {
      throw new AssertionError("was answered: " + call.join());
    } catch (CompletionException e) {
      return (PeerException) e.getCause();
    }
  }

  CompletableFuture<Bytes> call(NodeAddress to, Duration timeout) {
    return runtime.transport().call(to, PeerMessageKind.HELLO, Bytes.of(7), timeout);
  }

  @Override
  public void close() {
    runtime.close();
  }

  private final class Names implements PeerNames {
    @Override
    public Optional<NodeAddress> address(String name) {
      return Optional.ofNullable(map.get(name));
    }

    @Override
    public long certificatesFrom(String name) {
      return certificatesFrom.getOrDefault(name, 0L);
    }

    @Override
    public Optional<String> name(NodeAddress at) {
      return map.entrySet().stream()
          .filter(node -> node.getValue().equals(at))
          .map(Map.Entry::getKey)
          .findFirst();
    }

    @Override
    public List<String> predecessors() {
      return predecessors;
    }

    @Override
    public long epoch() {
      return epoch.get();
    }
  }
}
