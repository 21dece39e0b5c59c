package io.raftwood.bench.torture.workload;

import io.raftwood.bench.client.LineStream;
import io.raftwood.bench.torture.check.WatchedChange;
import io.raftwood.bench.torture.timeline.Timeline;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * A client that watches. It goes from node to node, with all forms of answers, each time behind the
 * last line that it has seen; and sometimes it does not read for a while.
 */
final class WatchReader implements Workload.Client {
  private static final Duration PATIENCE = Duration.ofMillis(100);

  /** A node that can answer does so within a second, if nothing has changed. */
  private static final Duration RESPONSE = Duration.ofSeconds(5);

  private static final int PERCENT = 100;
  private static final int STEPS_WITHOUT_READING = 100;

  private final Endpoints endpoints;
  private final String workload;
  private final Random random;
  private final String prefix;

  /** Where it begins, again and again if that is {@code start}. */
  private final String first;

  private final List<WatchedChange> seen = new ArrayList<>();
  private final List<Forgotten> forgotten = new ArrayList<>();
  private String cursor;
  private boolean synced;
  private int resumed;
  private long lastLine;

  private Optional<LineStream> stream = Optional.empty();
  private WatchLine.Format form = WatchLine.Format.LINES;
  private int unread;

  /**
   * A node said that it cannot go on.
   *
   * @param reason why
   * @param since when the last line had come, on the clock of the run
   * @param until when it said so
   */
  record Forgotten(String reason, long since, long until) {}

  /**
   * Watches what begins with {@code prefix}.
   *
   * @param first a cursor, {@code now} or {@code start}
   */
  WatchReader(Endpoints endpoints, String workload, long seed, String prefix, String first) {
    this.endpoints = endpoints;
    this.workload = workload;
    this.random = new Random(seed);
    this.prefix = prefix;
    this.first = first;
    this.cursor = first;
  }

  /** All changes, in their order; from the last beginning on. */
  List<WatchedChange> seen() {
    return seen;
  }

  /** Whether it was first told what was there. */
  boolean beginsWithState() {
    return first.equals("start");
  }

  /** Whether it has been told everything that was there at its beginning. */
  boolean synced() {
    return synced || !beginsWithState();
  }

  /** Whether {@code change} was among them. */
  boolean hasSeen(WatchedChange change) {
    return seen.stream().anyMatch(one -> one.what().equals(change.what()));
  }

  /** When changes were gone that it had not seen. */
  List<Forgotten> forgotten() {
    return forgotten;
  }

  /** How often another answer went on where one had ended. */
  int resumed() {
    return resumed;
  }

  /** Where it is. */
  String cursor() {
    return cursor;
  }

  @Override
  public boolean step() {
    if (unread > 0) {
      unread--;
      return true;
    }
    int choice = random.nextInt(PERCENT);
    if (stream.isEmpty() || choice < 3) {
      if (beginsWithState() && synced && random.nextBoolean()) {
        beginAgain();
      }
      return connect(random.nextInt(endpoints.nodes().size()), anyForm());
    }
    if (choice == PERCENT - 1) {
      unread = random.nextInt(STEPS_WITHOUT_READING);
    }
    return read(PATIENCE);
  }

  /** Has one node say at once where it is now. */
  boolean ask(int node) {
    return connect(node, WatchLine.Format.LIST) && read(RESPONSE) && stream.isEmpty();
  }

  private void beginAgain() {
    seen.clear();
    synced = false;
    cursor = first;
  }

  private WatchLine.Format anyForm() {
    return WatchLine.Format.values()[random.nextInt(WatchLine.Format.values().length)];
  }

  private boolean connect(int node, WatchLine.Format wanted) {
    close();
    long start = endpoints.timeline().now();
    form = wanted;
    String target = "/watch?prefix=" + prefix + "&from=" + cursor + form.parameters();
    Timeline.End end = Timeline.End.DONE;
    try {
      stream =
          Optional.of(
              LineStream.open(
                  endpoints.nodes().get(node), target, form.accept(), endpoints.timeout()));
      resumed++;
    } catch (IOException e) {
      end = Timeline.End.REFUSED;
    }
    endpoints.timeline().operation(workload, node, start, end);
    return stream.isPresent();
  }

  /** Takes the lines that are there, and waits for the first one. */
  private boolean read(Duration wait) {
    LineStream open = stream.orElseThrow();
    try {
      Optional<String> line = open.next(wait);
      while (line.isPresent()) {
        if (open.status() == 200) {
          WatchLine.parse(form, line.get()).ifPresent(this::take);
        }
        line = open.next(Duration.ZERO);
      }
      if (open.status() > 200) {
        return refused(open.error());
      }
      if (open.ended()) {
        close();
      }
      return true;
    } catch (IOException e) {
      close();
      return false;
    }
  }

  private void take(WatchLine response) {
    seen.addAll(response.changes());
    synced |= response.synced();
    response.cursor().ifPresent(next -> cursor = next);
    response.gone().ifPresent(this::forget);
    lastLine = endpoints.timeline().now();
  }

  private boolean refused(String error) {
    if (error.startsWith("gone")) {
      forget(error);
    }
    close();
    return false;
  }

  private void forget(String reason) {
    forgotten.add(new Forgotten(reason, lastLine, endpoints.timeline().now()));
    if (beginsWithState()) {
      beginAgain();
    } else {
      seen.add(WatchedChange.GONE);
      cursor = "now";
    }
  }

  @Override
  public void close() {
    try {
      if (stream.isPresent()) {
        stream.get().close();
      }
    } catch (IOException e) {
      // What it had to say is known.
    } finally {
      stream = Optional.empty();
    }
  }
}
