package io.raftwood.bench.watch;

import io.raftwood.bench.load.KeyDistribution;
import io.raftwood.bench.load.LoadPlan;
import io.raftwood.bench.load.LoadReport;
import io.raftwood.bench.load.LoadRun;
import io.raftwood.bench.servers.ComparedWorkload;
import io.raftwood.bench.servers.Peer;
import io.raftwood.bench.wire.RequestShape;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** One round of the watch benchmark: puts at a constant rate while clients watch. */
final class WatchRound {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** How long changes still in flight may take to arrive after the load ends. */
  private static final Duration LATE = Duration.ofSeconds(2);

  private static final Duration RESPONDED = Duration.ofSeconds(60);
  private static final long NANOS_PER_MICRO = 1_000;
  private static final String MEASURING = "measuring";

  private final Peer peer;
  private final Settings settings;
  private final Consumer<String> progress;

  /**
   * The settings shared by all servers.
   *
   * @param apart whether each watcher has a prefix of its own
   * @param ratePerSecond of the puts; 0 = as fast as responses come
   * @param connections of the puts
   * @param keys different ones
   * @param valueBytes of each value
   */
  record Settings(
      boolean apart,
      long ratePerSecond,
      int connections,
      int keys,
      int valueBytes,
      Duration warmUp,
      Duration duration) {}

  WatchRound(Peer peer, Settings settings, Consumer<String> progress) {
    this.peer = peer;
    this.settings = settings;
    this.progress = progress;
  }

  /** Measures with so many watchers. */
  WatchStats run(int count) throws IOException, InterruptedException {
    ExecutorService threads = Executors.newCachedThreadPool();
    TimedPuts timed = new TimedPuts(peer, settings.valueBytes());
    try (WatchClients watchers =
        new WatchClients(
            WatchRequest.of(peer.dialect()), peer.endpoints(), count, settings.apart())) {
      threads.execute(watchers);
      awaitResponses(watchers, count);
      CountDownLatch measuring = new CountDownLatch(1);
      Future<LoadReport> load = threads.submit(() -> load(measuring).run());
      threads.execute(timed);
      while (!measuring.await(1, TimeUnit.SECONDS)) {
        if (load.isDone()) {
          result(load);
        }
      }
      long start = System.nanoTime();
      long cpu = peer.processes().cpuMicros();
      long changes = watchers.changes();
      TimeUnit.NANOSECONDS.sleep(settings.duration().toNanos());
      double seconds = (System.nanoTime() - start) / 1e9;
      cpu = peer.processes().cpuMicros() - cpu;
      changes = watchers.changes() - changes;
      LoadReport report = result(load);
      timed.stop();
      TimeUnit.NANOSECONDS.sleep(LATE.toNanos());
      Seen seen = new Seen(timed.puts(), watchers, start);
      return new WatchStats(
          peer.name(),
          count,
          report.perSecond(),
          changes / seconds,
          cpu / seconds,
          WatchStats.Times.of(seen.putMicros()),
          WatchStats.Times.of(seen.delayMicros()),
          seen.missing(WatchClients.timing(count)),
          watchers.lost());
    } finally {
      timed.stop();
      threads.shutdownNow();
    }
  }

  private void awaitResponses(WatchClients watchers, int count)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + RESPONDED.toNanos();
    while (watchers.responded() + watchers.lost() < count) {
      progress.accept(peer.name() + ": " + watchers.responded() + " of " + count + " watch");
      if (System.nanoTime() - deadline > 0) {
        throw new IOException(
            peer.name() + " has answered only " + watchers.responded() + " of " + count);
      }
      TimeUnit.MILLISECONDS.sleep(100);
    }
  }

  private LoadRun load(CountDownLatch measuring) {
    LoadPlan.Workload workload =
        new LoadPlan.Workload(
            ComparedWorkload.PUT.mix(),
            new RequestShape(Optional.empty(), settings.keys(), settings.valueBytes(), 1),
            KeyDistribution.uniform,
            false,
            peer.dialect());
    // A little longer than what is measured here.
    LoadPlan.Timing timing =
        new LoadPlan.Timing(
            settings.warmUp(), settings.duration().plus(LATE), TIMEOUT, settings.ratePerSecond());
    LoadPlan plan = new LoadPlan(peer.endpoints(), settings.connections(), 1, 1, workload, timing);
    return new LoadRun(
        plan,
        peer.processes(),
        line -> {
          progress.accept(peer.name() + ": " + line);
          if (line.startsWith(MEASURING)) {
            measuring.countDown();
          }
        });
  }

  private static LoadReport result(Future<LoadReport> load)
      throws IOException, InterruptedException {
    try {
      return load.get();
    } catch (ExecutionException e) {
      throw new IOException("the load failed: " + e.getCause().getMessage(), e.getCause());
    }
  }

  /** What became of the timed puts since {@code start}. */
  private record Seen(Map<Long, TimedPuts.Put> puts, WatchClients watchers, long start) {
    private boolean counts(TimedPuts.Put put) {
      return put != null && put.sent() - start >= 0;
    }

    long[] putMicros() {
      return puts.values().stream()
          .filter(this::counts)
          .mapToLong(put -> (put.responded() - put.sent()) / NANOS_PER_MICRO)
          .sorted()
          .toArray();
    }

    /** A change that arrives before the put's response counts as no delay. */
    long[] delayMicros() {
      List<Long> delays = new ArrayList<>();
      for (WatchClients.Arrival arrival : watchers.arrivals()) {
        TimedPuts.Put put = puts.get(arrival.number());
        if (counts(put)) {
          delays.add(Math.max(0, arrival.nanos() - put.responded()) / NANOS_PER_MICRO);
        }
      }
      return delays.stream().mapToLong(Long::longValue).sorted().toArray();
    }

    long missing(int watching) {
      return (long) putMicros().length * watching - delayMicros().length;
    }
  }
}
