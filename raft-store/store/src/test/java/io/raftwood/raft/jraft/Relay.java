package io.raftwood.raft.jraft;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CountDownLatch;

/** A network between two nodes on loopback, which may alter or hold back what it carries. */
final class Relay implements AutoCloseable {
  /** What it does to bytes on their way. */
  interface Fault {
    Fault NONE = (bytes, size) -> {};

    void touch(byte[] bytes, int size);
  }

  private final ServerSocket door;

  /** Towards the target. */
  volatile Fault there = Fault.NONE;

  /** Back from it. */
  volatile Fault back = Fault.NONE;

  /** Stands at {@code port} before {@code target}. */
  Relay(int port, int target) throws IOException {
    door = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
    start(() -> {
      while (true) {
        Socket client = door.accept();
        Socket server = new Socket(InetAddress.getLoopbackAddress(), target);
        start(() -> carry(client, server, true));
        start(() -> carry(server, client, false));
      }
    });
  }

  /** Alters the hundredth {@code letter} that goes by, wherever a message is cut into pieces. */
  static Fault altering(int letter) {
    int[] seen = new int[1];
    return (bytes, size) -> {
      for (int i = 0; i < size; i++) {
        if (bytes[i] == letter && ++seen[0] == 100) {
          bytes[i] ^= 4;
        }
      }
    };
  }

  /** Alters the last byte but four: where there is a checksum, it is the last before that. */
  static Fault alteringEnd() {
    return (bytes, size) -> bytes[size - 5] ^= 4;
  }

  /** Counts {@code arrived} down when something comes, and then lets nothing by until told. */
  static Fault holding(CountDownLatch arrived, CountDownLatch goOn) {
    return (bytes, size) -> {
      arrived.countDown();
      try {
        goOn.await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    };
  }

  private void carry(Socket from, Socket to, boolean towardsTarget) throws IOException {
    try (from;
        to) {
      InputStream in = from.getInputStream();
      OutputStream out = to.getOutputStream();
      byte[] bytes = new byte[8192];
      for (int size = in.read(bytes); size >= 0; size = in.read(bytes)) {
        (towardsTarget ? there : back).touch(bytes, size);
        out.write(bytes, 0, size);
      }
    }
  }

  private interface Work {
    void run() throws IOException;
  }

  private static void start(Work work) {
    Thread thread =
        new Thread(() -> {
          try {
            work.run();
          } catch (IOException e) {
            // One end was closed: so is the other.
          }
        });
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public void close() throws IOException {
    door.close();
  }
}
