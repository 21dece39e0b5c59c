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
 * A watching client. It moves from node to node and through all response formats, resuming after
 * the last line that it saw, and sometimes stops reading for a while.
 */
final class WatchReader implements Workload.Client {
  private static final Duration PATIENCE = Duration.ofMillis(100);

  /** A healthy node responds within a second, even if nothing has changed. */
  private static final Duration RESPONSE = Duration.ofSeconds(5);

  private static final int PERCENT = 100;
  private static final int STEPS_WITHOUT_READING = 100;

  private final Endpoints endpoints;
  private final String workload;
  private final Random random;
  private final String prefix;

  /** The initial cursor. If it is {@code start}, the client starts over repeatedly. */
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
   * A node's report that it cannot resume from the cursor.
   *
   * @param since when the last line had arrived, on the clock of the run
   * @param until when the report arrived
   */
  record Forgotten(String reason, long since, long until) {}

  /**
   * Watches the names that begin with {@code prefix}.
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

  /** All changes since the client last started over, in order. */
  List<WatchedChange> seen() {
    return seen;
  }

  /** Whether the changes begin with the initial state. */
  boolean beginsWithState() {
    return first.equals("start");
  }

  /** Whether the initial state has been received completely. */
  boolean synced() {
    return synced || !beginsWithState();
  }

  /** Whether {@code change} was among them. */
  boolean hasSeen(WatchedChange change) {
    return seen.stream().anyMatch(one -> one.what().equals(change.what()));
  }

  /** The gaps: times when unseen changes had been discarded. */
  List<Forgotten> forgotten() {
    return forgotten;
  }

  /** How often a response resumed where another had ended. */
  int resumed() {
    return resumed;
  }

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

  /** Reads one whole response from {@code node}, which yields the current cursor. */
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
    String target =
        endpoints.target("/watch?prefix=" + prefix + "&from=" + cursor + form.parameters());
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

  /** Waits for one line, and then reads all that have arrived. */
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
      // The lines before the failure have been processed.
    } finally {
      stream = Optional.empty();
    }
  }
}
