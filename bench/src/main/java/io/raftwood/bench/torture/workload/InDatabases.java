package io.raftwood.bench.torture.workload;

import io.raftwood.bench.torture.check.CheckResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A copy of a workload in each of several databases. The copies use the same names and idempotency
 * keys, but have their own histories, so whatever crosses a database fails a check. All clients
 * move from one database to the next at the same time: the load, and the contention for each name,
 * are those of a single copy.
 */
public final class InDatabases implements Workload {
  /** The database that lies in one group. The lower ones belong to the workloads of Redis. */
  public static final int PINNED = 14;

  /** The database that is spread over all groups, as database 0 is. */
  public static final int SPREAD = 15;

  private static final long TURN_NANOS = Duration.ofMillis(200).toNanos();

  private final List<Copy> copies;

  private record Copy(int database, Workload workload) {
    Client client(Endpoints endpoints, int number) {
      return workload.client(endpoints.in(database), number);
    }

    Stream<CheckResult> check() {
      return workload.check().stream()
          .map(one ->
              new CheckResult(one.name(), one.status(), one.detail() + " in database " + database));
    }
  }

  /** Takes one workload from {@code workloads} for each of {@code databases}. */
  public InDatabases(List<Integer> databases, Supplier<Workload> workloads) {
    copies = databases.stream().map(database -> new Copy(database, workloads.get())).toList();
  }

  @Override
  public String name() {
    return first().name();
  }

  @Override
  public int clientsAlone() {
    return first().clientsAlone();
  }

  @Override
  public List<Integer> spreadDatabases(int clients) {
    return Stream.concat(first().spreadDatabases(clients).stream(), Stream.of(SPREAD)).toList();
  }

  private Workload first() {
    return copies.getFirst().workload;
  }

  @Override
  public void prepare(Endpoints endpoints) throws IOException {
    for (Copy copy : copies) {
      Endpoints own = endpoints.in(copy.database);
      // A new cluster has its feature level a few seconds after its nodes are ready.
      try (WorkloadClient session = own.session(name(), 98)) {
        FinalReads.require(
            "database " + copy.database,
            () -> RecordOperations.told(session.read(session.anyNode(), "/exist?key=none")));
      }
      copy.workload.prepare(own);
    }
  }

  @Override
  public Client client(Endpoints endpoints, int number) {
    if (!first().roams(number)) {
      // With seed 1, that of the negative controls, the first to stay is in database 0.
      int home = Math.floorMod(endpoints.seed() - 1 + number / 2, copies.size());
      return copies.get(home).client(endpoints, number);
    }
    List<Client> clients = copies.stream().map(copy -> copy.client(endpoints, number)).toList();
    return new Client() {
      @Override
      public boolean step() {
        long turn = endpoints.timeline().now() / TURN_NANOS;
        return clients.get(Math.floorMod(turn, clients.size())).step();
      }

      @Override
      public void close() {
        clients.forEach(Client::close);
      }
    };
  }

  @Override
  public void finish(Endpoints endpoints) throws IOException {
    for (Copy copy : copies) {
      try {
        copy.workload.finish(endpoints.in(copy.database));
      } catch (IOException e) {
        throw new IOException("database " + copy.database + ": " + e.getMessage(), e);
      }
    }
  }

  /** One result for each check: the worst of those in the databases. */
  @Override
  public List<CheckResult> check() {
    Map<String, CheckResult> results = new LinkedHashMap<>();
    copies.stream()
        .flatMap(Copy::check)
        .forEach(result -> results.merge(result.name(), result, InDatabases::worse));
    return List.copyOf(results.values());
  }

  private static CheckResult worse(CheckResult one, CheckResult other) {
    if (gravity(one) != gravity(other)) {
      return gravity(one) > gravity(other) ? one : other;
    }
    return new CheckResult(one.name(), one.status(), one.detail() + "; " + other.detail());
  }

  private static int gravity(CheckResult result) {
    return switch (result.status()) {
      case SKIPPED -> 0;
      // Faults may leave a rare operation without an answer in one database's share of the run.
      case UNKNOWN -> result.detail().contains(" was answered") ? 1 : 3;
      case PASSED -> 2;
      case FAILED -> 4;
    };
  }

  @Override
  public void keep(Path directory) throws IOException {
    for (Copy copy : copies) {
      copy.workload.keep(Files.createDirectories(directory.resolve("database-" + copy.database)));
    }
  }
}
