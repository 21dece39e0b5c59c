package io.raftwood.bench.watch;

import io.raftwood.bench.client.ResponseLines;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Many clients that watch, spread over all nodes, in one thread. All count the changes that they
 * see; the first few also note when those of {@link TimedPuts} arrive.
 */
final class WatchClients implements Runnable, AutoCloseable {
  private static final String KEYS = "bench:";
  private static final String TIMED = KEYS + "9";
  private static final int TIMING = 10;
  private static final int BUFFER_BYTES = 262_144;

  /** The start of every timed key in base64, as it appears in all servers' responses. */
  private static final byte[] TIMED_KEY =
      ("\"key\":\"" + base64(KEYS + "900")).getBytes(StandardCharsets.US_ASCII);

  private static final int KEY_CHARACTERS = base64(KEYS + "0".repeat(10)).length();
  private static final int KEY_BEGIN = "\"key\":\"".length();

  private final WatchRequest request;
  private final byte[] change;
  private final Selector selector = Selector.open();
  private final List<SocketChannel> channels = new ArrayList<>();
  private final AtomicLong changes = new AtomicLong();
  private final AtomicInteger responded = new AtomicInteger();
  private final AtomicInteger lost = new AtomicInteger();
  private final Queue<Arrival> arrivals = new ConcurrentLinkedQueue<>();
  private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
  private volatile boolean stopped;

  /**
   * A timed change has come.
   *
   * @param number of its key
   * @param nanos when, on {@link System#nanoTime()}
   */
  record Arrival(long number, long nanos) {}

  /**
   * Begins to watch.
   *
   * @param count how many clients
   * @param apart whether each has a prefix of its own
   */
  WatchClients(WatchRequest request, List<InetSocketAddress> endpoints, int count, boolean apart)
      throws IOException {
    this.request = request;
    this.change = request.change();
    try {
      for (int number = 0; number < count; number++) {
        String prefix = !apart ? KEYS : number < TIMING ? TIMED : KEYS + "%010d".formatted(number);
        open(endpoints.get(number % endpoints.size()), prefix, number < TIMING);
      }
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  private void open(InetSocketAddress endpoint, String prefix, boolean timing) throws IOException {
    SocketChannel channel = SocketChannel.open(endpoint);
    channels.add(channel);
    channel.write(ByteBuffer.wrap(request.of(endpoint, prefix)));
    channel.configureBlocking(false);
    channel.register(selector, SelectionKey.OP_READ, new Watcher(timing));
  }

  /** How many clients note when changes arrive. */
  static int timing(int count) {
    return Math.min(count, TIMING);
  }

  long changes() {
    return changes.get();
  }

  /** How many clients have had a response. */
  int responded() {
    return responded.get();
  }

  /** How many clients were refused, or lost their connection. */
  int lost() {
    return lost.get();
  }

  Queue<Arrival> arrivals() {
    return arrivals;
  }

  @Override
  public void run() {
    try (selector) {
      while (!stopped) {
        selector.select(key -> read((SocketChannel) key.channel(), (Watcher) key.attachment()));
      }
    } catch (IOException e) {
      lost.addAndGet(channels.size());
    }
  }

  private void read(SocketChannel channel, Watcher watcher) {
    try {
      buffer.clear();
      int count = channel.read(buffer);
      watcher.response.take(buffer.flip());
      if (count < 0 || watcher.response.ended()) {
        throw new IOException("the answer has ended");
      }
      watcher.begin();
    } catch (IOException e) {
      lost.incrementAndGet();
      closeQuietly(channel);
    }
  }

  @Override
  public void close() {
    stopped = true;
    selector.wakeup();
    channels.forEach(WatchClients::closeQuietly);
  }

  private static void closeQuietly(SocketChannel channel) {
    try {
      channel.close();
    } catch (IOException e) {
      // Nothing more is expected of it.
    }
  }

  /** One client. */
  private final class Watcher {
    private final boolean timing;
    private final ResponseLines response = new ResponseLines(this::line);
    private boolean begun;

    Watcher(boolean timing) {
      this.timing = timing;
    }

    void begin() {
      if (!begun && response.begun()) {
        begun = true;
        responded.incrementAndGet();
      }
    }

    private void line(byte[] bytes, int length) {
      int count = 0;
      for (int at = find(change, bytes, 0, length); at >= 0; count++) {
        at = find(change, bytes, at + change.length, length);
      }
      changes.addAndGet(count);
      if (timing) {
        time(bytes, length);
      }
    }

    private void time(byte[] bytes, int length) {
      long now = System.nanoTime();
      int at = find(TIMED_KEY, bytes, 0, length);
      while (at >= 0) {
        String key = new String(bytes, at + KEY_BEGIN, KEY_CHARACTERS, StandardCharsets.US_ASCII);
        String name = new String(Base64.getDecoder().decode(key), StandardCharsets.US_ASCII);
        arrivals.add(new Arrival(Long.parseLong(name.substring(KEYS.length())), now));
        at = find(TIMED_KEY, bytes, at + KEY_CHARACTERS, length);
      }
    }
  }

  private static int find(byte[] what, byte[] bytes, int from, int length) {
    for (int at = from; at <= length - what.length; at++) {
      int same = 0;
      while (same < what.length && bytes[at + same] == what[same]) {
        same++;
      }
      if (same == what.length) {
        return at;
      }
    }
    return -1;
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.US_ASCII));
  }
}
