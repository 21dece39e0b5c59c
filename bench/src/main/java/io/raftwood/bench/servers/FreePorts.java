package io.raftwood.bench.servers;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/** Ports of loopback that nobody listens on at the moment. */
public final class FreePorts {
  private static final int LOWEST = 20_000;
  private static final int HIGHEST = 32_000;
  private static final int ATTEMPTS = 100;

  private FreePorts() {}

  /**
   * The first of {@code count} ports in a row.
   *
   * @throws IOException when there are none
   */
  public static int consecutive(int count) throws IOException {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      int first = ThreadLocalRandom.current().nextInt(LOWEST, HIGHEST - count);
      if (free(first, count)) {
        return first;
      }
    }
    throw new IOException("no " + count + " free ports in a row between 20000 and 32000");
  }

  /** The loopback addresses of {@code count} ports from {@code first} on. */
  static List<InetSocketAddress> endpoints(int first, int count) {
    return IntStream.range(first, first + count)
        .mapToObj(port -> new InetSocketAddress("127.0.0.1", port))
        .toList();
  }

  private static boolean free(int first, int count) {
    for (int port = first; port < first + count; port++) {
      try (ServerSocket probe = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
        probe.getLocalPort();
      } catch (IOException e) {
        return false;
      }
    }
    return true;
  }
}
