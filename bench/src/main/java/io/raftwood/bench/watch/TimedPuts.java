package io.raftwood.bench.watch;

import io.raftwood.bench.servers.Peer;
import io.raftwood.bench.wire.LoadOperation;
import io.raftwood.bench.wire.RequestShape;
import io.raftwood.bench.wire.Requests;
import io.raftwood.bench.wire.ResponseFramer;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/**
 * Sequential puts of unique keys with timestamps, from which watchers measure the delay of a
 * change. The keys sort after all others.
 */
final class TimedPuts implements Runnable {
  /** The number of the first key. */
  static final long FIRST = 9_000_000_000L;

  private static final int BYTES = 16_384;
  private static final int RESPONSE_MILLIS = 5_000;
  private static final long PAUSE_NANOS = 20_000_000;

  private final Peer peer;
  private final RequestShape shape;
  private final Map<Long, Put> puts = new ConcurrentHashMap<>();
  private volatile boolean stopped;

  /**
   * A put.
   *
   * @param sent when it was sent, on {@link System#nanoTime()}
   * @param responded when it was acknowledged
   */
  record Put(long sent, long responded) {}

  TimedPuts(Peer peer, int valueBytes) {
    this.peer = peer;
    this.shape = new RequestShape(Optional.empty(), 1, valueBytes, 1);
  }

  /** Those that were acknowledged, by the numbers of their keys. */
  Map<Long, Put> puts() {
    return puts;
  }

  /** Ends {@link #run} after the next one. */
  void stop() {
    stopped = true;
  }

  @Override
  public void run() {
    InetSocketAddress endpoint = peer.endpoints().get(0);
    Requests requests = peer.dialect().requests(endpoint, shape);
    long number = FIRST;
    while (!stopped) {
      try (Socket socket = new Socket()) {
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(RESPONSE_MILLIS);
        socket.connect(endpoint, RESPONSE_MILLIS);
        while (!stopped) {
          LockSupport.parkNanos(PAUSE_NANOS);
          long sent = System.nanoTime();
          if (put(socket, requests, number)) {
            puts.put(number, new Put(sent, System.nanoTime()));
          }
          number++;
        }
      } catch (IOException e) {
        // This one is not counted; the next one has a connection of its own.
        number++;
      }
    }
  }

  private boolean put(Socket socket, Requests requests, long number) throws IOException {
    ByteBuffer output = ByteBuffer.allocate(requests.requestBytesMax(LoadOperation.PUT));
    requests.render(output, LoadOperation.PUT, number, (int) number);
    socket.getOutputStream().write(output.array(), 0, output.position());
    ResponseFramer responses = peer.dialect().responses(shape);
    ByteBuffer input = ByteBuffer.allocate(BYTES);
    while (true) {
      int read = socket.getInputStream().read(input.array(), input.position(), input.remaining());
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
