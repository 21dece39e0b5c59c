package io.raftwood.bench.torture.workload;

import io.raftwood.bench.torture.check.CheckResult;
import io.raftwood.bench.torture.check.OwnChanges;
import io.raftwood.bench.torture.check.WatchedChange;
import io.raftwood.bench.torture.timeline.Timeline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The watch workload. Half of the clients write their own records of all kinds; the others watch
 * them, moving between nodes. A watcher must see every change once, in order, and nothing else. One
 * that starts with the initial state must end with the stored records.
 */
public final class WatchWorkload implements Workload {
  private static final String PREFIX = "watch:";
  private static final int STATE_EVERY = 4;

  /**
   * After these faults all nodes restart, and retain only the changes since their last snapshot.
   */
  private static final Set<String> FORGETTING =
      Set.of("kill-all", "kill-majority", "power-cut", "restart-unapplied");

  private final Map<String, OwnChanges> written = new TreeMap<>();
  private final List<WatchWriter> writers = new ArrayList<>();
  private final List<WatchReader> readers = new ArrayList<>();
  private List<Timeline.Span> faults = List.of();
  private String begin = "now";

  @Override
  public String name() {
    return Workloads.WATCH;
  }

  @Override
  public int clientsAlone() {
    return 8;
  }

  @Override
  public void prepare(Endpoints endpoints) throws IOException {
    WatchReader first = reader(endpoints, 98, begin);
    FinalReads.require("watch", () -> first.ask(0));
    begin = first.cursor();
  }

  /** A watcher that was away might find its changes discarded. */
  @Override
  public boolean roams(int number) {
    return number % 2 == 0;
  }

  @Override
  public Client client(Endpoints endpoints, int number) {
    if (number % 2 == 0) {
      String prefix = PREFIX + number + ":";
      OwnChanges changes = new OwnChanges();
      written.put(prefix, changes);
      WatchWriter writer = new WatchWriter(endpoints.session(name(), number), prefix, changes);
      writers.add(writer);
      return writer;
    }
    WatchReader reader = reader(endpoints, number, number % STATE_EVERY == 3 ? "start" : begin);
    readers.add(reader);
    return reader;
  }

  private WatchReader reader(Endpoints endpoints, int number, String first) {
    return new WatchReader(endpoints, name(), endpoints.seed() + number, PREFIX, first);
  }

  @Override
  public void finish(Endpoints endpoints) throws IOException {
    faults = endpoints.timeline().faults();
    int nodes = endpoints.nodes().size();
    for (int at = 0; at < readers.size(); at++) {
      WatchReader reader = readers.get(at);
      int node = at % nodes;
      FinalReads.require("watch goes on", () -> reader.ask(node));
    }
    List<WatchedChange> marks = new ArrayList<>();
    for (WatchWriter writer : writers) {
      FinalReads.require(
          "the last change",
          () -> {
            Optional<WatchedChange> mark = writer.mark();
            mark.ifPresent(marks::add);
            return mark.isPresent();
          });
      writer.close();
    }
    for (WatchReader reader : readers) {
      FinalReads.require(
          "watch to the last change",
          () -> {
            reader.step();
            return reader.synced() && marks.stream().allMatch(reader::hasSeen);
          });
      reader.close();
    }
  }

  @Override
  public List<CheckResult> check() {
    List<CheckResult> results = new ArrayList<>();
    results.add(forgotten());
    results.add(result("watch: every change once, in order", false, OwnChanges::difference));
    results.add(result("watch: the initial state", true, OwnChanges::differenceOfState));
    return results;
  }

  /** Compares what a watcher saw with what was written. */
  private interface Comparison {
    Optional<String> difference(OwnChanges changes, List<WatchedChange> seen);
  }

  private CheckResult result(String name, boolean state, Comparison comparison) {
    List<String> wrong = new ArrayList<>();
    long looked = 0;
    int resumed = 0;
    for (WatchReader reader : readers) {
      if (reader.beginsWithState() == state) {
        resumed += reader.resumed();
        Map<String, List<WatchedChange>> seen = byWriter(reader.seen());
        for (Map.Entry<String, OwnChanges> one : written.entrySet()) {
          looked += one.getValue().size();
          comparison
              .difference(one.getValue(), seen.getOrDefault(one.getKey(), List.of()))
              .ifPresent(difference -> wrong.add(one.getKey() + ": " + difference));
        }
      }
    }
    if (!wrong.isEmpty()) {
      return CheckResult.failed(name, String.join("\n", wrong));
    }
    return looked == 0
        ? CheckResult.skipped(name, "nobody watched so")
        : CheckResult.passed(name, looked + " changes, in " + resumed + " answers");
  }

  /** A watcher that was told of discarded changes has a gap there in each writer's changes. */
  private Map<String, List<WatchedChange>> byWriter(List<WatchedChange> seen) {
    Map<String, List<WatchedChange>> all = new HashMap<>();
    written.keySet().forEach(prefix -> all.put(prefix, new ArrayList<>()));
    for (WatchedChange change : seen) {
      all.forEach((prefix, changes) -> {
        if (change.equals(WatchedChange.GONE) || change.what().contains("/" + prefix)) {
          changes.add(change);
        }
      });
    }
    return all;
  }

  private CheckResult forgotten() {
    String name = "watch: no change forgotten";
    List<WatchReader.Forgotten> all =
        readers.stream().flatMap(reader -> reader.forgotten().stream()).toList();
    List<WatchReader.Forgotten> wrong = all.stream().filter(one -> !allowed(one)).toList();
    return wrong.isEmpty()
        ? CheckResult.passed(name, all.size() + " times after faults of all nodes at once")
        : CheckResult.failed(name, wrong.toString());
  }

  private boolean allowed(WatchReader.Forgotten one) {
    return one.reason().endsWith("too-old")
        && faults.stream()
            .filter(
                fault -> FORGETTING.contains(fault.name()) || fault.detail().contains("kill-all"))
            .anyMatch(fault -> fault.start() <= one.until() && fault.end() >= one.since());
  }

  @Override
  public void keep(Path directory) throws IOException {
    for (int at = 0; at < readers.size(); at++) {
      String seen =
          readers.get(at).seen().stream()
              .map(change -> change + "\n")
              .collect(Collectors.joining());
      Files.writeString(directory.resolve("watch-seen-" + at + ".txt"), seen);
    }
    for (Map.Entry<String, OwnChanges> one : written.entrySet()) {
      Files.writeString(directory.resolve(one.getKey() + "written.txt"), one.getValue().toString());
    }
  }
}
