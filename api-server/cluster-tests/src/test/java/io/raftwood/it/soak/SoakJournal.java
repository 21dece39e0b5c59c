package io.raftwood.it.soak;

import io.raftwood.bench.plot.Chart;
import io.raftwood.bench.plot.Page;
import io.raftwood.bench.plot.Series;
import io.raftwood.it.Await;
import io.raftwood.it.TestSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;

/** The clock, samples and findings of a soak test. Each goes to a file at once. Thread-safe. */
final class SoakJournal {
  private static final int FINDINGS_PER_SOURCE = 5;
  private static final int FINDING_LENGTH_MAX = 2000;
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(2);

  private final Path directory;
  private final long start = System.nanoTime();
  private final Map<String, Map<String, List<Series.Point>>> samples = new LinkedHashMap<>();
  private final Map<String, Integer> findingCounts = new HashMap<>();
  private final List<String> findings = new ArrayList<>();

  /** Throws an {@link IOException} for what a fault explains. Anything else is a finding. */
  interface Step {
    void run() throws Exception;
  }

  SoakJournal(Path directory) {
    this.directory = directory;
  }

  Duration elapsed() {
    return Duration.ofNanos(System.nanoTime() - start);
  }

  void pauseUntil(Duration time) {
    Await.pause(time.minus(elapsed()).toNanos());
  }

  synchronized void say(String text) {
    Duration now = elapsed();
    String line = "%d:%02d %s".formatted(now.toMinutes(), now.toSecondsPart(), text);
    TestSettings.say("soak", line);
    append("journal.txt", line);
  }

  /** Runs {@code step}, and records its failure instead of throwing it. */
  void attempt(String what, Step step) {
    try {
      step.run();
    } catch (Exception | AssertionError e) {
      find(what, e.toString());
    }
  }

  /** Repeats {@code call} while it throws an {@link IOException}, for some minutes. */
  <T> T retry(Callable<T> call) throws Exception {
    Duration deadline = elapsed().plus(PATIENCE);
    String reported = "";
    while (true) {
      try {
        return call.call();
      } catch (IOException e) {
        if (elapsed().compareTo(deadline) > 0) {
          throw e;
        }
        if (!reported.equals(e.toString())) {
          reported = e.toString();
          say("retrying after " + reported.strip());
        }
        Await.pause(RETRY_DELAY.toNanos());
      }
    }
  }

  synchronized void find(String source, String text) {
    if (findingCounts.merge(source, 1, Integer::sum) <= FINDINGS_PER_SOURCE) {
      String finding =
          source + ": " + text.substring(0, Math.min(text.length(), FINDING_LENGTH_MAX));
      findings.add(finding);
      say("FINDING " + finding);
    }
  }

  /** The first few of each source. */
  synchronized List<String> findings() {
    return List.copyOf(findings);
  }

  synchronized void sample(String measure, String source, double value) {
    double minute = elapsed().toMillis() / 60_000.0;
    samples
        .computeIfAbsent(measure, key -> new TreeMap<>())
        .computeIfAbsent(source, key -> new ArrayList<>())
        .add(new Series.Point(minute, Math.max(0, value)));
    append(
        "samples.tsv",
        String.format(Locale.ROOT, "%.2f\t%s\t%s\t%.1f", minute, measure, source, value));
  }

  /** A series over minutes. */
  synchronized Series series(String measure, String source) {
    return new Series(
        source, samples.getOrDefault(measure, Map.of()).getOrDefault(source, List.of()));
  }

  /** The newest value of each source. */
  synchronized String latest(String measure) {
    return samples.getOrDefault(measure, Map.of()).values().stream()
        .map(points -> Long.toString(Math.round(points.getLast().y())))
        .collect(Collectors.joining("/", measure + " ", ""));
  }

  synchronized void writeCharts() throws IOException {
    Page page = new Page("Soak test").heading(findings.size() + " findings").list(findings);
    samples.forEach((measure, sources) -> {
      List<Series> lines = sources.keySet().stream().map(one -> series(measure, one)).toList();
      page.chart(new Chart(measure, "minutes", measure, lines));
    });
    page.heading("Journal").list(Files.readAllLines(directory.resolve("journal.txt")));
    page.write(directory.resolve("soak.html"));
    say("charts: " + directory.resolve("soak.html"));
  }

  private void append(String file, String line) {
    try {
      Files.writeString(
          directory.resolve(file),
          line + "\n",
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
