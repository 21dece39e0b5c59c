package io.raftwood.client;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.client.transport.Request;
import io.raftwood.client.transport.UnsettledException;
import java.time.Duration;
import java.util.Iterator;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A stream of changes, without gaps or duplicates. If its node fails, it resumes on another. One
 * thread at a time may read it, and any may close it.
 *
 * <p>Reading throws {@link CursorGoneException} if changes are lost, and {@link
 * UnavailableException} if no node has served it for the client's timeout; a new watch can then
 * begin {@link #after} this one's {@link #cursor}. Either comes after all earlier changes.
 */
public final class Watch implements Iterable<Change>, AutoCloseable {
  private static final int READ_AHEAD = 256;
  private static final Duration FOR_EVER = Duration.ofNanos(Long.MAX_VALUE);

  private final Session session;
  private final BlockingQueue<Item> items = new ArrayBlockingQueue<>(READ_AHEAD);
  private final CountDownLatch begun = new CountDownLatch(1);
  private final Thread reader;

  /** The cursor of the last line that the reader has received. */
  private String received;

  private volatile String cursor;
  private volatile boolean closed;
  private RuntimeException failure;

  /** Where a watch begins. */
  public static final class Start {
    private final String from;

    private Start(String from) {
      this.from = from;
    }
  }

  private sealed interface Item {}

  private record Line(Optional<Change> change, String cursor) implements Item {}

  private record Failure(RuntimeException cause) implements Item {}

  private Watch(Session session, Call call, Start start) {
    this.session = session;
    this.received = start.from;
    this.cursor = start.from;
    // Only on a virtual thread does an interrupt end the read of a socket.
    this.reader = Thread.ofVirtual().name("raftwood-watch").unstarted(() -> read(call));
  }

  /** With the changes that follow the call that opens the watch. */
  public static Start fromNow() {
    return new Start("now");
  }

  /** With a {@code PUT} for everything that exists, and then {@link Change.Type#SYNCED}. */
  public static Start fromStart() {
    return new Start("start");
  }

  /** After a cursor of a watch with the same selection. */
  public static Start after(String cursor) {
    if (cursor.isEmpty()) {
      throw new IllegalArgumentException("the cursor is empty");
    }
    return new Start(cursor);
  }

  /** Returns once a node has given the watch its place, so that it misses no later write. */
  static Watch open(Session session, Call call, Start start) {
    Watch watch = new Watch(session, call, start);
    session.nodes().register(watch, watch::close);
    watch.reader.start();
    try {
      watch.begun.await();
    } catch (InterruptedException _) {
      watch.close();
      throw UnavailableException.interrupted();
    }
    Item first = watch.items.peek();
    if (first instanceof Failure(RuntimeException cause)) {
      watch.close();
      throw cause;
    }
    if (first instanceof Line line && line.change().isEmpty()) {
      watch.cursor = line.cursor();
    }
    return watch;
  }

  private void read(Call call) {
    Supplier<Request> next = () -> session.request(call.with("from", received), false);
    try {
      session.nodes().stream()
          .follow(next, this::receive, (_, _, _) -> {})
          .ifPresent(refusal -> hand(new Failure(Nodes.refused(next.get(), refusal))));
    } catch (UnsettledException e) {
      hand(new Failure(Nodes.unavailable(next.get(), e)));
    } catch (RuntimeException e) {
      hand(new Failure(e));
    }
  }

  private boolean receive(String text) {
    JSONObject line = JSON.parseObject(text);
    received = Objects.requireNonNullElse(line.getString("cursor"), received);
    return hand(new Line(Change.of(line), received));
  }

  private boolean hand(Item item) {
    try {
      items.put(item);
      return !closed;
    } catch (InterruptedException _) {
      return false;
    } finally {
      begun.countDown();
    }
  }

  /** The next change; empty if none comes within {@code wait}, or the watch is closed. */
  public Optional<Change> poll(Duration wait) {
    long start = System.nanoTime();
    while (!closed) {
      if (failure != null) {
        throw failure;
      }
      switch (take(TimeUnit.NANOSECONDS.convert(wait) - (System.nanoTime() - start))) {
        case null -> {
          return Optional.empty();
        }
        case Failure(RuntimeException cause) -> failure = cause;
        case Line line when !closed -> {
          cursor = line.cursor();
          if (line.change().isPresent()) {
            return line.change();
          }
        }
        case Line _ -> {}
      }
    }
    return Optional.empty();
  }

  private Item take(long nanos) {
    try {
      return items.poll(nanos, TimeUnit.NANOSECONDS);
    } catch (InterruptedException _) {
      throw UnavailableException.interrupted();
    }
  }

  /** Waits for each change, and ends when the watch is closed. */
  @Override
  public Iterator<Change> iterator() {
    return Stream.generate(() -> poll(FOR_EVER))
        .takeWhile(Optional::isPresent)
        .map(Optional::get)
        .iterator();
  }

  /** The place after the last change that was read. It also advances while nothing changes. */
  public String cursor() {
    return cursor;
  }

  @Override
  public void close() {
    closed = true;
    reader.interrupt();
    session.nodes().forget(this);
    // Wakes a thread that waits. If there is no room, none does.
    items.offer(new Line(Optional.empty(), cursor));
    begun.countDown();
  }
}
