package io.raftwood.bench.torture.workload;

import io.raftwood.bench.torture.check.BackupCheck;
import io.raftwood.bench.torture.check.CheckResult;
import io.raftwood.bench.torture.check.Findings;
import io.raftwood.bench.torture.timeline.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * The backup workload: one client writes the chain of {@link BackupCheck}, and another takes
 * backups.
 */
public final class BackupWorkload implements Workload {
  /** Enough for most slots to have a record before the first backup. */
  private static final int FIRST_RECORDS = 2000;

  private static final int BATCH = 500;

  /** Each backup starts a JVM, and holds writes back for a moment. */
  private static final Duration BETWEEN_BACKUPS = Duration.ofSeconds(2);

  private final Source source;
  private final AtomicInteger acknowledged = new AtomicInteger();
  private final Findings backups =
      new Findings("backup: of one moment, each record once", "backups");

  /** Takes backups of the cluster. */
  @FunctionalInterface
  public interface Source {
    /** The content of a new backup file. */
    byte[] save() throws IOException;
  }

  public BackupWorkload(Source source) {
    this.source = source;
  }

  @Override
  public String name() {
    return Workloads.BACKUP;
  }

  @Override
  public int clientsAlone() {
    return 2;
  }

  @Override
  public void prepare(Endpoints endpoints) throws IOException {
    try (WorkloadClient session = endpoints.session(name(), 98)) {
      while (acknowledged.get() < FIRST_RECORDS) {
        FinalReads.require("/batch", () -> extend(session, BATCH));
      }
    }
  }

  @Override
  public Client client(Endpoints endpoints, int number) {
    WorkloadClient session = endpoints.session(name(), number);
    return new Client() {
      @Override
      public boolean step() {
        if (number == 0) {
          return extend(session, 1);
        }
        boolean saved = Waits.until(Duration.ZERO, BackupWorkload.this::save);
        Waits.pause(BETWEEN_BACKUPS);
        return saved;
      }

      @Override
      public void close() {
        session.close();
      }
    };
  }

  private boolean extend(WorkloadClient session, int records) {
    List<String> names =
        IntStream.range(0, records)
            .mapToObj(i -> BackupCheck.link(acknowledged.get() + i))
            .toList();
    boolean done = CensusKind.KEYS.change(session, 0, names, List.of());
    acknowledged.addAndGet(done ? records : 0);
    return done;
  }

  private boolean save() throws IOException {
    int before = acknowledged.get();
    backups.add(BackupCheck.violation(source.save(), before));
    return true;
  }

  @Override
  public void finish(Endpoints endpoints) throws IOException {
    FinalReads.require("a backup", this::save);
  }

  @Override
  public List<CheckResult> check() {
    return List.of(backups.result());
  }

  @Override
  public void keep(Path directory) throws IOException {
    Files.write(directory.resolve("backup-wrong.txt"), backups.violations());
  }
}
