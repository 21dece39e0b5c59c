package io.raftwood.bench.servers;

import io.raftwood.bench.wire.Dialect;
import io.raftwood.bench.wire.LoadOperation;
import io.raftwood.bench.wire.RequestShape;
import io.raftwood.bench.wire.Requests;
import io.raftwood.bench.wire.ResponseFramer;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A readiness probe for servers that were just started: it stores a value. */
final class Probe {
  private static final Duration START = Duration.ofSeconds(60);
  private static final int RESPONSE_MILLIS = 3_000;
  private static final long PAUSE_MILLIS = 100;
  private static final int BYTES = 16_384;

  private Probe() {}

  /**
   * Returns when all have stored one.
   *
   * @throws IOException if one has not within a minute
   */
  static void await(String name, List<InetSocketAddress> endpoints, Dialect dialect)
      throws IOException, InterruptedException {
    for (InetSocketAddress endpoint : endpoints) {
      await(name + " at " + endpoint, () -> stores(endpoint, dialect));
    }
  }

  /** What is tried again until it is true. */
  interface Attempt {
    /** Whether it worked; an exception means that it did not. */
    boolean succeeds() throws IOException;
  }

  /** Returns when {@code attempt} succeeds. */
  static void await(String what, Attempt attempt) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + START.toNanos();
    IOException last = new IOException("it refused");
    while (System.nanoTime() - deadline < 0) {
      try {
        if (attempt.succeeds()) {
          return;
        }
      } catch (IOException e) {
        last = e;
      }
      TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    }
    throw new IOException(what + " was not ready within a minute: " + last.getMessage(), last);
  }

  private static boolean stores(InetSocketAddress endpoint, Dialect dialect) throws IOException {
    RequestShape shape = new RequestShape(Optional.empty(), 1, 1, 1);
    Requests requests = dialect.requests(endpoint, shape);
    ResponseFramer responses = dialect.responses(shape);
    ByteBuffer output = ByteBuffer.allocate(requests.requestBytesMax(LoadOperation.PUT) + BYTES);
    requests.greet(output);
    requests.renderFirst(output, LoadOperation.PUT, 0, 0);
    try (Socket socket = new Socket()) {
      socket.connect(endpoint, RESPONSE_MILLIS);
      socket.setSoTimeout(RESPONSE_MILLIS);
      ByteBuffer input = ByteBuffer.allocate(BYTES);
      InputStream stream = socket.getInputStream();
      while (true) {
        socket.getOutputStream().write(output.array(), 0, output.position());
        output.clear();
        int read = stream.read(input.array(), input.position(), input.remaining());
        if (read < 0) {
          throw new EOFException("closed by the server");
        }
        input.position(input.position() + read).flip();
        if (responses.scan(input, output)) {
          return responses.status() == ResponseFramer.OK;
        }
        input.compact();
      }
    }
  }
}
