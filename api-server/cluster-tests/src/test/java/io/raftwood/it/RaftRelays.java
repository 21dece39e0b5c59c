package io.raftwood.it;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Carries the traffic between node processes, so that one can be cut off from the others but not
 * from its clients. Each node has a hosts file of its own, which leads it to relays of its own.
 */
public final class RaftRelays implements AutoCloseable {
  private final List<Integer> ports;
  private final List<ServerSocket> listeners = new ArrayList<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private List<Integer> isolated = List.of();
  private volatile List<Integer> distant = List.of();
  private volatile long delayNanos;
  private long bytesPerSecond = Long.MAX_VALUE;
  private long freeNanos = System.nanoTime();

  private record Chunk(ByteBuffer bytes, long dueNanos) {}

  /** Listens; {@code ports} are those of {@link ProcessCluster#open}. */
  public RaftRelays(List<Integer> ports) throws IOException {
    this.ports = ports;
    for (int from = 0; from < nodes(); from++) {
      for (int to = 0; to < nodes(); to++) {
        if (from != to) {
          listen(from, to);
        }
      }
    }
  }

  /** The environment that makes {@code node} use the relays. */
  public Map<String, String> environment(int node, Path directory) throws IOException {
    return environment(node, directory, nodes());
  }

  /** The same, with only the first {@code seeds} nodes as its initial ones. */
  public Map<String, String> environment(int node, Path directory, int seeds) throws IOException {
    List<String> hosts = new ArrayList<>(List.of("127.0.0.1 localhost"));
    StringJoiner members = new StringJoiner(",");
    for (int to = 0; to < nodes(); to++) {
      hosts.add(address(node, to) + " " + host(to));
      if (to < seeds) {
        members.add("n%d=127.0.0.1:%d/%s".formatted(to + 1, ports.get(2 * to), raftAddress(to)));
      }
    }
    Path file = Files.write(directory.resolve("hosts-" + node), hosts);
    return Map.of(
        "JAVA_TOOL_OPTIONS",
        "-Djdk.net.hosts.file=" + file,
        // The names lead to loopback, but a node judges them by their text.
        "RAFTWOOD_INSECURE",
        "true",
        "RAFTWOOD_RAFT_HOST",
        host(node),
        "RAFTWOOD_CLUSTER_INITIAL_NODES",
        members.toString());
  }

  /**
   * Holds back all between {@code nodes} and the others. As when packets are lost, no connection
   * ends.
   */
  public synchronized void isolate(Integer... nodes) {
    isolated = List.of(nodes);
    notifyAll();
  }

  public String raftAddress(int node) {
    return host(node) + ":" + port(node);
  }

  /** Puts {@code site} a round trip away from the other nodes. */
  public void separate(List<Integer> site, Duration roundTrip) {
    distant = site;
    delayNanos = roundTrip.toNanos() / 2;
  }

  /** Limits all traffic between the sites. */
  public synchronized void throttle(long bytesInASecond) {
    bytesPerSecond = bytesInASecond;
    freeNanos = System.nanoTime();
  }

  private synchronized long reserve(int bytes) {
    freeNanos = Math.max(freeNanos, System.nanoTime()) + bytes * 1_000_000_000L / bytesPerSecond;
    return freeNanos;
  }

  public void heal() {
    isolate();
  }

  private synchronized void awaitLink(int one, int other) throws InterruptedException {
    while (isolated.contains(one) != isolated.contains(other)) {
      wait();
    }
  }

  private int nodes() {
    return ports.size() / 2;
  }

  private int port(int node) {
    return ports.get(2 * node + 1);
  }

  private static String host(int node) {
    return "n" + (node + 1) + ".test";
  }

  private static String address(int from, int to) {
    return from == to ? "127.0.0.1" : "127.0.1." + (from + 1);
  }

  private void listen(int from, int to) throws IOException {
    ServerSocket listener = new ServerSocket(port(to), 0, InetAddress.getByName(address(from, to)));
    listeners.add(listener);
    threads.execute(() -> {
      while (!listener.isClosed()) {
        try {
          relay(listener.accept(), from, to);
        } catch (IOException e) {
          // The node is down, or the test is over.
        }
      }
    });
  }

  private void relay(Socket caller, int from, int to) throws IOException {
    try {
      Socket called = new Socket(address(to, to), port(to));
      threads.execute(() -> copy(caller, called, from, to));
      threads.execute(() -> copy(called, caller, to, from));
    } catch (IOException e) {
      caller.close();
      throw e;
    }
  }

  private void copy(Socket source, Socket sink, int from, int to) {
    BlockingQueue<Chunk> underWay = new ArrayBlockingQueue<>(64);
    Future<?> reader = threads.submit(() -> read(source, underWay, from, to));
    try (source;
        sink) {
      sink.setTcpNoDelay(true);
      while (true) {
        Chunk chunk = underWay.take();
        Await.pause(chunk.dueNanos - System.nanoTime());
        awaitLink(from, to);
        if (!chunk.bytes.hasRemaining()) {
          return;
        }
        sink.getOutputStream().write(chunk.bytes.array());
      }
    } catch (IOException | InterruptedException e) {
      // Both nodes see their connection end.
    } finally {
      reader.cancel(true);
    }
  }

  /** Ends with an empty chunk. */
  private boolean read(Socket source, BlockingQueue<Chunk> underWay, int from, int to)
      throws InterruptedException {
    byte[] buffer = new byte[1 << 16];
    try {
      InputStream in = source.getInputStream();
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        boolean far = distant.contains(from) != distant.contains(to);
        if (far) {
          Await.pause(reserve(count) - System.nanoTime());
        }
        awaitLink(from, to);
        underWay.put(
            new Chunk(
                ByteBuffer.wrap(Arrays.copyOf(buffer, count)),
                System.nanoTime() + (far ? delayNanos : 0)));
      }
    } catch (IOException e) {
      // A reset is passed on as an end.
    }
    underWay.put(new Chunk(ByteBuffer.allocate(0), System.nanoTime()));
    return true;
  }

  @Override
  public void close() throws IOException {
    for (ServerSocket listener : listeners) {
      listener.close();
    }
    threads.shutdownNow();
  }
}
