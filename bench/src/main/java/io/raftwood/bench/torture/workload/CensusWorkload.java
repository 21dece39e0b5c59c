package io.raftwood.bench.torture.workload;

import io.raftwood.bench.torture.check.CheckResult;
import io.raftwood.bench.torture.check.Findings;
import io.raftwood.bench.torture.check.SlotNames;
import io.raftwood.bench.torture.check.WalkCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The census workload: counts and paged scans of collections that span all groups. Each client
 * alone changes its collections, and retries a change until it is acknowledged, so it knows their
 * content exactly.
 */
public final class CensusWorkload implements Workload {
  private static final int NAMES = 100;

  /** Enough names for a change to have some on both sides of a cut, nearly always. */
  private static final int BATCH = 12;

  private static final int REPLICAS = 3;

  /** The owner of a hash that never changes, so that even a replica that lags cannot count more. */
  private static final int CONSTANT = 0;

  private final List<Census> all = new ArrayList<>();
  private final Findings counts = new Findings("census: counts exact", "counts");
  private final Findings walks = new Findings("census: walks show each name once", "walks");

  @Override
  public String name() {
    return Workloads.CENSUS;
  }

  @Override
  public List<Integer> spreadDatabases(int clients) {
    return IntStream.rangeClosed(1, clients).boxed().toList();
  }

  @Override
  public void prepare(Endpoints endpoints) throws IOException {
    List<String> names = new Census(CensusKind.FIELDS, CONSTANT).added;
    try (WorkloadClient session = endpoints.session(name(), 98)) {
      FinalReads.require(
          "/batch", () -> CensusKind.FIELDS.change(session, CONSTANT, names, List.of()));
    }
  }

  @Override
  public Client client(Endpoints endpoints, int number) {
    WorkloadClient session = endpoints.session(name(), number);
    List<Census> own =
        Stream.of(CensusKind.values()).map(kind -> new Census(kind, number + 1)).toList();
    all.addAll(own);
    return new Client() {
      @Override
      public boolean step() {
        int choice = session.random().nextInt(own.size() + 1);
        return choice < own.size() ? own.get(choice).step(session) : countConstant(session);
      }

      @Override
      public void close() {
        session.close();
      }
    };
  }

  private boolean countConstant(WorkloadClient session) {
    int count = stat(session, session.anyNode(), CONSTANT);
    if (count > 0) {
      counts.expect(count <= NAMES, "/stat counts " + count + " of " + NAMES + " fields");
    }
    return count > 0;
  }

  /** The fields that the replicas on one node count; 0 if it does not say. */
  private static int stat(WorkloadClient session, int peer, int owner) {
    return CensusKind.json(session, "/stat?peer=" + peer + "&tb=census" + owner)
        .map(table -> table.getInteger("count"))
        .orElse(0);
  }

  @Override
  public void finish(Endpoints endpoints) throws IOException {
    try (WorkloadClient session = endpoints.session(name(), 99)) {
      for (Census census : all) {
        census.finish(session);
      }
    }
  }

  @Override
  public List<CheckResult> check() {
    return List.of(counts.result(), walks.result());
  }

  @Override
  public void keep(Path directory) throws IOException {
    Files.write(directory.resolve("census-counts.txt"), counts.violations());
    Files.write(directory.resolve("census-walks.txt"), walks.violations());
  }

  /** One collection. No name is used twice. */
  private final class Census {
    private final CensusKind kind;
    private final int owner;
    private final Set<String> present = new HashSet<>();

    /** Added at the first attempt: no delayed request can bring one of these back. */
    private final List<String> removable = new ArrayList<>();

    private final List<String> added = new ArrayList<>();
    private final List<String> removed = new ArrayList<>();
    private boolean repeated;
    private int named;
    private WalkCheck walk = new WalkCheck(List.of());
    private String cursor = "";

    Census(CensusKind kind, int owner) {
      this.kind = kind;
      this.owner = owner;
      plan(NAMES);
    }

    private void plan(int names) {
      for (int i = 0; i < names; i++) {
        added.add(SlotNames.name(kind.series(owner), named++));
      }
    }

    boolean step(WorkloadClient session) {
      int choice = session.random().nextInt(4);
      if (added.isEmpty() && choice == 0) {
        plan(BATCH);
        while (!removable.isEmpty() && removed.size() < BATCH) {
          removed.add(removable.remove(session.random().nextInt(removable.size())));
        }
      }
      if (!added.isEmpty()) {
        return change(session);
      }
      return choice == 1 ? count(session) : turnPage(session);
    }

    private boolean change(WorkloadClient session) {
      if (!kind.change(session, owner, added, removed)) {
        repeated = true;
        return false;
      }
      present.addAll(added);
      removed.forEach(present::remove);
      if (!repeated) {
        removable.addAll(added);
      }
      walk.changed(added);
      walk.changed(removed);
      added.clear();
      removed.clear();
      repeated = false;
      return true;
    }

    private boolean count(WorkloadClient session) {
      Optional<Integer> count = kind.count(session, owner);
      count.ifPresent(names ->
          counts.expect(
              names == present.size(),
              kind.series(owner) + " has " + present.size() + " names, not " + names));
      return count.isPresent();
    }

    private boolean turnPage(WorkloadClient session) {
      Optional<CensusKind.Page> page = kind.page(session, owner, cursor);
      if (page.isEmpty()) {
        return false;
      }
      if (cursor.isEmpty()) {
        walk = new WalkCheck(present);
      }
      walk.page(page.get().names());
      cursor = page.get().cursor().orElse("");
      if (cursor.isEmpty()) {
        walks.add(walk.violation());
      }
      return true;
    }

    /** Finishes the current scan, and scans the final state. */
    void finish(WorkloadClient session) throws IOException {
      String series = kind.series(owner);
      FinalReads.require("a change of " + series, () -> added.isEmpty() || change(session));
      FinalReads.require("the count of " + series, () -> count(session));
      for (int ended = 0; ended < 2; ended += cursor.isEmpty() ? 1 : 0) {
        FinalReads.require("a page of " + series, () -> turnPage(session));
      }
      if (kind == CensusKind.FIELDS && counts.violations().isEmpty()) {
        int copies = Math.min(REPLICAS, session.size()) * present.size();
        FinalReads.require(
            "/stat of all nodes adds up to " + copies,
            () ->
                IntStream.range(0, session.size()).map(peer -> stat(session, peer, owner)).sum()
                    == copies);
      }
    }
  }
}
