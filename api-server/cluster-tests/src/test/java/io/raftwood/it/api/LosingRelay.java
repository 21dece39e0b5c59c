package io.raftwood.it.api;

import io.raftwood.concurrent.Daemons;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/** Stands before a node, and can lose a response, as if the node had died after the commit. */
final class LosingRelay implements AutoCloseable {
  private final InetAddress here = InetAddress.getByName("127.0.0.1");
  private final ServerSocket listener = new ServerSocket(0, 50, here);
  private final ExecutorService threads = Executors.newCachedThreadPool(Daemons.named("relay"));
  private final AtomicReference<String> doomed = new AtomicReference<>();
  private final int nodePort;

  LosingRelay(int nodePort) throws IOException {
    this.nodePort = nodePort;
    threads.execute(this::accept);
  }

  String address() {
    return "127.0.0.1:" + listener.getLocalPort();
  }

  /** Loses the response to the next request that contains {@code text}. */
  void lose(String text) {
    doomed.set(text);
  }

  /** Whether that request has come. */
  boolean hasLost() {
    return doomed.get() == null;
  }

  private void accept() {
    try {
      while (true) {
        Socket proxy = listener.accept();
        Socket node = new Socket(here, nodePort);
        AtomicBoolean losing = new AtomicBoolean();
        threads.execute(() -> copy(proxy, node, request -> note(request, losing)));
        threads.execute(() -> copy(node, proxy, response -> !losing.get()));
      }
    } catch (IOException closed) {
      // The test is over.
    }
  }

  private boolean note(String request, AtomicBoolean losing) {
    String text = doomed.get();
    if (text != null && request.contains(text) && doomed.compareAndSet(text, null)) {
      losing.set(true);
    }
    return true;
  }

  private static void copy(Socket from, Socket to, Predicate<String> passes) {
    byte[] buffer = new byte[65_536];
    try (from;
        to) {
      to.setTcpNoDelay(true);
      int count = from.getInputStream().read(buffer);
      while (count > 0 && passes.test(new String(buffer, 0, count, StandardCharsets.ISO_8859_1))) {
        to.getOutputStream().write(buffer, 0, count);
        count = from.getInputStream().read(buffer);
      }
    } catch (IOException closed) {
      // The other direction has ended the connection.
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    threads.shutdown();
  }
}
