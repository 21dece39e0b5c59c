package io.raftwood.it.soak;

import io.raftwood.it.Await;
import io.raftwood.it.RunningClients;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/** Runs each load on a thread of its own, at its pace, and records its progress and latency. */
final class SoakLoads implements AutoCloseable {
  private static final int LOADS_MAX = 16;
  private static final Duration WINDOW = SoakPlan.part(120, 15);
  private static final Duration STALL = SoakPlan.part(24, 120);

  private final SoakJournal journal;
  private final RunningClients threads = new RunningClients(LOADS_MAX);
  private final List<Paced> loads = new CopyOnWriteArrayList<>();

  SoakLoads(SoakJournal journal) {
    this.journal = journal;
  }

  /** Starts {@code load} with {@code rate} steps a second. Those of a protocol share a chart. */
  void start(String protocol, String name, double rate, SoakLoad load) {
    Paced paced = new Paced(protocol, name, load);
    loads.add(paced);
    threads.add(0, number -> paced.run(Duration.ofNanos((long) (1e9 / rate))));
  }

  /** Waits until every load has made another step. */
  void awaitProgress() {
    Duration now = journal.elapsed();
    for (Paced paced : loads) {
      Await.until("a step of " + paced.name, STALL, () -> paced.lastSuccess.compareTo(now) > 0);
    }
  }

  /** The successful steps of each load. */
  String progress() {
    return loads.stream()
        .map(paced -> paced.name + " " + paced.steps())
        .collect(Collectors.joining(", "));
  }

  void stopAndVerify() throws InterruptedException {
    threads.stop(Duration.ofMinutes(15));
  }

  @Override
  public void close() {
    threads.close();
    loads.forEach(paced -> journal.attempt(paced.name, paced.load::close));
  }

  private final class Paced {
    private final String protocol;
    private final String name;
    private final SoakLoad load;
    private final List<Duration> latencies = new ArrayList<>();
    private final Map<String, Integer> failures = new TreeMap<>();
    private volatile Duration lastSuccess = journal.elapsed();
    private Duration windowStart = lastSuccess;
    private Duration longestPause = Duration.ZERO;
    private int steps;

    Paced(String protocol, String name, SoakLoad load) {
      this.protocol = protocol;
      this.name = name;
      this.load = load;
    }

    synchronized int steps() {
      return steps;
    }

    void run(Duration interval) {
      Duration due = journal.elapsed();
      while (!threads.stopped()) {
        Duration begun = journal.elapsed();
        journal.attempt(name, this::step);
        sample(begun);
        // Some catching up keeps the quarters' loads equal on a machine whose speed varies.
        due = Collections.max(List.of(due.plus(interval), begun.minus(WINDOW)));
        journal.pauseUntil(Collections.max(List.of(due, begun.plus(interval.dividedBy(2)))));
      }
      notePause();
      journal.say(
          "%s: %d steps, longest pause %d s, failed: %s"
              .formatted(name, steps(), longestPause.toSeconds(), failures));
      int failed = failures.values().stream().mapToInt(Integer::intValue).sum();
      if (longestPause.compareTo(STALL) > 0 || failed >= steps()) {
        journal.find(name, "made no steady progress");
      }
      journal.attempt(
          name + " at the end", () -> journal.say(name + ": " + journal.retry(load::verify)));
    }

    private void step() {
      try {
        load.step();
        succeeded();
      } catch (IOException e) {
        failures.merge(String.valueOf(e.getMessage()), 1, Integer::sum);
      }
    }

    private synchronized void succeeded() {
      notePause();
      lastSuccess = journal.elapsed();
      steps++;
    }

    private void notePause() {
      longestPause = Collections.max(List.of(longestPause, journal.elapsed().minus(lastSuccess)));
    }

    private void sample(Duration begun) {
      Duration now = journal.elapsed();
      latencies.add(now.minus(begun));
      Duration window = now.minus(windowStart);
      if (window.compareTo(WINDOW) >= 0) {
        Collections.sort(latencies);
        journal.sample(
            protocol + " p99 of a step, ms",
            name,
            latencies.get(latencies.size() * 99 / 100).toNanos() / 1e6);
        journal.sample(
            protocol + " steps a second", name, 1000.0 * latencies.size() / window.toMillis());
        latencies.clear();
        windowStart = now;
      }
    }
  }
}
