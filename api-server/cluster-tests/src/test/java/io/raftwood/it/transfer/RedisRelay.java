package io.raftwood.it.transfer;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;

/**
 * Stands between clients and a Redis, so that a test can act between two calls. Text is ISO 8859-1.
 */
final class RedisRelay implements AutoCloseable {
  private final ServerSocket listener = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private volatile Step step = calls -> calls;

  /** Sees what a client has sent at once, and says what Redis gets; an exception cuts them off. */
  interface Step {
    String pass(String calls) throws Exception;
  }

  RedisRelay(int redisPort) throws IOException {
    threads.execute(() -> accept(redisPort));
  }

  String address() {
    return "redis://127.0.0.1:" + listener.getLocalPort();
  }

  /**
   * From now on {@code action} has the calls with {@code argument}, at these times; 1 is the first.
   */
  void at(String argument, IntPredicate times, Step action) {
    AtomicInteger seen = new AtomicInteger();
    step =
        calls ->
            calls.contains("\n" + argument + "\r") && times.test(seen.incrementAndGet())
                ? action.pass(calls)
                : calls;
  }

  private void accept(int redisPort) {
    try {
      while (true) {
        Socket client = listener.accept();
        Socket redis = new Socket(InetAddress.getLoopbackAddress(), redisPort);
        threads.execute(() -> copy(client, redis, calls -> step.pass(calls)));
        threads.execute(() -> copy(redis, client, replies -> replies));
      }
    } catch (IOException e) {
      // The test is over.
    }
  }

  private static void copy(Socket from, Socket to, Step step) {
    byte[] buffer = new byte[1 << 16];
    try (from;
        to) {
      to.setTcpNoDelay(true);
      InputStream in = from.getInputStream();
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        String text = step.pass(new String(buffer, 0, count, StandardCharsets.ISO_8859_1));
        to.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
      }
    } catch (Exception e) {
      // Both sides see their connection end.
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    threads.shutdownNow();
  }
}
