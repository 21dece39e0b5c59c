package io.raftwood.bench.torture.workload;

import io.raftwood.bench.torture.check.CheckResult;
import io.raftwood.bench.torture.check.Findings;
import io.raftwood.bench.torture.check.LockCheck;
import io.raftwood.bench.torture.check.SlotNames;
import io.raftwood.bench.torture.timeline.Timeline;
import io.raftwood.bench.torture.timeline.Waits;
import io.raftwood.client.Database;
import io.raftwood.client.Lock;
import io.raftwood.client.Op;
import io.raftwood.client.OutcomeUnknownException;
import io.raftwood.client.Raftwood;
import io.raftwood.client.RaftwoodException;
import io.raftwood.client.Range;
import io.raftwood.client.Transaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Users of the Java client: they contend for locks and write under their conditions, also long
 * after they have lost them, while a watcher keeps a copy of all their keys.
 */
public final class LocksWorkload implements Workload {
  private static final String PREFIX = "locks:";
  private static final int LOCKS = 2;

  /** Shorter than an election, so that faults make holders lose their locks. */
  private static final Duration TTL = Duration.ofSeconds(1);

  private static final Duration CATCH_UP = Duration.ofSeconds(60);

  private final LockCheck locks = new LockCheck();
  private final Findings copies = new Findings("locks: the watcher's copy is equal", "keys");
  private final Findings failures = new Findings("locks: a failed write stays undone", "writes");
  private final Queue<String> failedValues = new ConcurrentLinkedQueue<>();
  private final Queue<String> history = new ConcurrentLinkedQueue<>();
  private final AtomicLong lastValue = new AtomicLong();
  private Raftwood watcher;
  private WatchedCopy copy;

  @Override
  public String name() {
    return Workloads.LOCKS;
  }

  @Override
  public void prepare(Endpoints endpoints) {
    watcher = connect(endpoints, 0);
    copy = new WatchedCopy(watcher.database(endpoints.database()), Range.prefix(PREFIX));
  }

  /** A client stays with one node, so each begins at another. */
  private static Raftwood connect(Endpoints endpoints, int first) {
    int size = endpoints.nodes().size();
    List<String> nodes =
        IntStream.range(0, size)
            .mapToObj(i -> endpoints.nodes().get((first + i) % size))
            .map(node -> node.getHostString() + ":" + node.getPort())
            .toList();
    return Raftwood.builder(nodes).timeout(endpoints.timeout().plusSeconds(2)).build();
  }

  @Override
  public Client client(Endpoints endpoints, int number) {
    return new Contender(endpoints, number);
  }

  /** One acquisition. It stays in use after its end, as by a process that was paused. */
  private static final class Tenure {
    private final String name;
    private final Lock lock;
    private boolean hasWritten;

    Tenure(String name, Lock lock) {
      this.name = name;
      this.lock = lock;
    }

    /** The key that the lock guards. It has the lock's slot, so no split parts the two. */
    String guarded() {
      return Stream.iterate(0, n -> n + 1)
          .map(n -> name + ":guarded:" + n)
          .filter(key -> SlotNames.slot(key) == SlotNames.slot(name))
          .findFirst()
          .orElseThrow();
    }
  }

  private final class Contender implements Client {
    private final Raftwood cluster;
    private final Database database;
    private final Random random;
    private final Timeline timeline;
    private final int firstNode;
    private final List<Tenure> tenures = new ArrayList<>();

    Contender(Endpoints endpoints, int number) {
      cluster = connect(endpoints, number);
      database = cluster.database(endpoints.database());
      random = endpoints.choices(name(), number);
      timeline = endpoints.timeline();
      firstNode = number % endpoints.nodes().size();
    }

    @Override
    public boolean step() {
      long start = timeline.now();
      Timeline.End end = act();
      // The library does not tell which node has served a call.
      timeline.operation(name(), firstNode, start, end);
      return end == Timeline.End.DONE;
    }

    private Timeline.End act() {
      try {
        switch (random.nextInt(20)) {
          case 0 -> database.deleteRange(Range.prefix(PREFIX + "item:" + random.nextInt(10, 100)));
          // This stands in for an expiry that the holder has not noticed.
          case 1 -> database.delete(anyLock());
          case 2, 3 -> anyTenure().ifPresent(tenure -> tenure.lock.close());
          case 4, 5, 6, 7 -> acquire(anyLock());
          case 8, 9, 10, 11 -> putItem();
          default -> anyTenure().ifPresent(this::write);
        }
        return Timeline.End.DONE;
      } catch (RaftwoodException e) {
        history.add(e.toString());
        return e instanceof OutcomeUnknownException ? Timeline.End.UNKNOWN : Timeline.End.REFUSED;
      }
    }

    private String anyLock() {
      return PREFIX + "lock" + random.nextInt(LOCKS) * 517;
    }

    private Optional<Tenure> anyTenure() {
      return tenures.isEmpty()
          ? Optional.empty()
          : Optional.of(tenures.get(random.nextInt(tenures.size())));
    }

    private void acquire(String name) {
      long before = locks.highestToken(name);
      database
          .tryLock(name, TTL, Duration.ZERO)
          .ifPresent(lock -> {
            history.add(name + " acquired with " + lock.fencingToken());
            locks.acquired(name, before, lock.fencingToken());
            tenures.add(new Tenure(name, lock));
          });
      if (tenures.size() > LOCKS + 1) {
        tenures.removeFirst().lock.close();
      }
    }

    private void write(Tenure tenure) {
      long token = tenure.lock.fencingToken();
      String key = tenure.guarded();
      String value = token + " " + lastValue.incrementAndGet();
      Transaction guarded =
          database.txn().when(tenure.lock.held()).then(Op.get(key), Op.put(key, value));
      noting(
          value,
          () -> {
            Transaction.Outcome outcome = guarded.commit();
            if (!outcome.succeeded()) {
              failedValues.add(value);
              return;
            }
            Transaction.Result replaced = outcome.results().getFirst();
            long previous = replaced.found() ? Long.parseLong(replaced.text().split(" ", 2)[0]) : 0;
            history.add(tenure.name + " written with " + token + " after " + previous);
            locks.wrote(tenure.name, token, previous, tenure.hasWritten);
            tenure.hasWritten = true;
          });
    }

    private void putItem() {
      String value = "item " + lastValue.incrementAndGet();
      noting(value, () -> database.put(PREFIX + "item:" + random.nextInt(10_000), value));
    }

    /** Every exception but that of an unknown outcome promises that nothing has changed. */
    private void noting(String value, Runnable write) {
      try {
        write.run();
      } catch (RaftwoodException e) {
        if (!(e instanceof OutcomeUnknownException)) {
          failedValues.add(value);
        }
        throw e;
      }
    }

    @Override
    public void close() {
      cluster.close();
    }
  }

  @Override
  public void finish(Endpoints endpoints) throws IOException {
    Map<String, String> stored = new TreeMap<>();
    Database database = watcher.database(endpoints.database());
    Waits.until(CATCH_UP, () -> read(database, stored) && stored.equals(copy.now()));
    copy.close();
    Map<String, String> watched = copy.now();
    Set<String> keys = new TreeSet<>(watched.keySet());
    keys.addAll(stored.keySet());
    for (String key : keys) {
      copies.expect(
          stored.containsKey(key) && stored.get(key).equals(watched.get(key)),
          "%s is %s, in the copy %s".formatted(key, stored.get(key), watched.get(key)));
    }
    failedValues.forEach(value -> failures.expect(!copy.hasSeen(value), value + " was stored"));
    watcher.close();
  }

  /** Whether what was read is final, which it is once all locks have expired. */
  private static boolean read(Database database, Map<String, String> into) throws IOException {
    try {
      into.clear();
      database.range(Range.prefix(PREFIX)).forEach(e -> into.put(e.keyText(), e.text()));
      return into.keySet().stream().noneMatch(key -> key.matches(PREFIX + "lock[0-9]+"));
    } catch (RaftwoodException e) {
      throw new IOException(e);
    }
  }

  @Override
  public List<CheckResult> check() {
    return Stream.concat(locks.results().stream(), Stream.of(copies.result(), failures.result()))
        .toList();
  }

  @Override
  public void keep(Path directory) throws IOException {
    Files.write(directory.resolve("locks.txt"), history);
  }
}
