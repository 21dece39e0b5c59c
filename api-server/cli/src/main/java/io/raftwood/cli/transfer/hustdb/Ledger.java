package io.raftwood.cli.transfer.hustdb;

import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.backup.ClusterReader;
import io.raftwood.cli.backup.ClusterSummary;
import io.raftwood.cli.backup.TransferProgress;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.transfer.hustdb.Entry.Role;
import io.raftwood.cli.transfer.hustdb.Entry.Stamp;
import io.raftwood.cli.transfer.state.TransferState;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordItem;
import io.raftwood.kv.redis.DatabaseItem;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.raft.Family;
import io.raftwood.storage.DurableFiles;
import io.raftwood.storage.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The state directory of a move, with the journal of what hustdb and Raftwood both had at the last
 * run. It tells the import's own records from those of clients. A write is noted before it is sent,
 * so a run can be killed at any moment. Methods throw {@link CommandFailedException} or {@link
 * UncheckedIOException}. Not thread-safe.
 */
final class Ledger implements AutoCloseable {
  static final String DEFAULT = "hustdb-import.state";

  private static final String CLUSTERS = "clusters";

  /** The cluster's clock may be ahead of this machine's by so much. */
  private static final long SKEW_MILLIS = 2000;

  private final Path directory;
  private final Path file;
  private final CommandSession session;
  private final int database;
  private final Omissions omissions;
  private Optional<EntryFile> journal = Optional.empty();
  private long clockMillis;

  /**
   * A record that a client has written, changed or deleted in Raftwood.
   *
   * @param before empty if it is new
   * @param now empty if it is deleted
   */
  record Change(RecordId id, Optional<Stamp> before, Optional<Stamp> now) {}

  /** Locks {@code directory}, for a move into or out of {@code database}. */
  Ledger(Path directory, CommandSession session, int database) throws IOException {
    this.database = database;
    this.directory = directory;
    this.file = directory.resolve("ledger");
    this.session = session;
    if (!Files.isDirectory(directory)) {
      PrivateFiles.directory(directory);
    }
    omissions = new Omissions(file);
  }

  /** Whether an import has begun to copy with {@code directory} as its state. */
  static boolean exists(Path directory) {
    return Files.exists(directory.resolve(CLUSTERS));
  }

  /** Ties the directory to this cluster and database, and these {@code nodes} of hustdb. */
  void tie(List<String> nodes) {
    new TransferState(directory.resolve(CLUSTERS))
        .saveDurably(
            JSONObject.of(
                "raftwood",
                ClusterSummary.ask(session).id(),
                "database",
                database,
                "hustdb",
                nodes));
  }

  /** Against another database, or cluster on either side, every record would count as deleted. */
  void requireSameClusters(List<String> nodes) {
    JSONObject known = new TransferState(directory.resolve(CLUSTERS)).load();
    if (!known.isEmpty()
        && (!ClusterSummary.ask(session).id().equals(known.getString("raftwood"))
            || Collections.disjoint(nodes, known.getList("hustdb", String.class)))) {
      throw new CommandFailedException(
          ExitCode.FAILED,
          directory + " belongs to a move between other clusters: give another --state");
    }
    if (!known.isEmpty() && known.getIntValue("database") != database) {
      throw new CommandFailedException(
          ExitCode.FAILED,
          "%s belongs to a move into database %d, not %d"
                  .formatted(directory, known.getIntValue("database"), database)
              + ": name that database, or give another --state");
    }
  }

  int database() {
    return database;
  }

  Omissions omissions() {
    return omissions;
  }

  /** An empty place for a temporary file or directory. */
  Path scratch(String name) throws IOException {
    Path path = directory.resolve(name + ".tmp");
    DurableFiles.deleteTree(path);
    return path;
  }

  /**
   * Compares the records of Raftwood's database with the journal, and compacts that.
   *
   * @param withValues whether changes have their values
   * @param objects gets the name of each Redis object there, at least once
   */
  void compare(
      TransferProgress pace,
      boolean withValues,
      Consumer<Stamp> unchanged,
      Consumer<Change> changed,
      Consumer<Bytes> objects)
      throws IOException {
    closeJournal();
    clockMillis = 0;
    Path next = scratch("ledger");
    ClusterReader.run(
        session,
        cluster -> {
          try (Partitions records = new Partitions(scratch("raftwood"));
              EntryFile compacted = new EntryFile(next)) {
            if (Files.exists(file)) {
              EntryFile.read(file, records::add);
            }
            for (ClusterSummary.Group group : cluster.cluster().groups()) {
              read(
                  cluster,
                  group,
                  pace,
                  item ->
                      found(DatabaseItem.decode(item), withValues, objects)
                          .ifPresent(records::add));
            }
            clockMillis = Math.max(clockMillis, System.currentTimeMillis() + SKEW_MILLIS);
            records.drain(entries -> judge(entries, compacted, unchanged, changed));
            compacted.sync();
          }
        });
    DurableFiles.rename(next, file);
    journal = Optional.of(new EntryFile(file));
    pace.end();
  }

  /** Reads in storage order, which is cheapest, but differs between nodes. */
  private void read(
      ClusterReader cluster,
      ClusterSummary.Group group,
      TransferProgress pace,
      Consumer<Bytes> items)
      throws IOException {
    AtomicBoolean begun = new AtomicBoolean();
    cluster.read(
        group,
        (_, reader) -> {
          if (begun.getAndSet(true)) {
            throw ClusterReader.startingOver("the view of " + group.name() + " is lost");
          }
          clockMillis = Math.max(clockMillis, reader.view().getLongValue("clockMillis"));
          reader.readAsStored(
              Family.KV.id(),
              page -> {
                page.items().forEach(items);
                pace.passed(
                    "reading Raftwood",
                    page.items().stream().mapToLong(Bytes::length).sum(),
                    page.items().size());
              });
        });
  }

  private Optional<Stamp> found(DatabaseItem whole, boolean withValue, Consumer<Bytes> objects) {
    if (whole.database() != database) {
      return Optional.empty();
    }
    Bytes encoded = whole.item();
    if (ElementItem.isOne(encoded)) {
      objects.accept(ElementItem.decode(encoded).object());
      return Optional.empty();
    }
    return Optional.of(RecordItem.decode(encoded))
        .filter(item -> !item.isExpiredAt(clockMillis))
        .map(item -> Stamp.of(item, Role.FOUND, 0, 0, withValue ? item.value() : Bytes.EMPTY));
  }

  private void judge(
      List<Entry> entries,
      EntryFile compacted,
      Consumer<Stamp> unchanged,
      Consumer<Change> changed) {
    List<Stamp> possible = new ArrayList<>(2);
    Optional<Stamp> now = Optional.empty();
    for (Entry entry : entries) {
      Stamp stamp = (Stamp) entry;
      switch (stamp.role()) {
        case FOUND -> now = Optional.of(stamp);
        case PENDING -> possible.add(stamp);
        case GONE -> possible.clear();
        case COPIED, RETURNED, RETURNING -> {
          possible.clear();
          possible.add(stamp);
        }
      }
    }
    boolean known = possible.isEmpty() || possible.getFirst().role() != Role.RETURNING;
    Optional<Stamp> own =
        now.filter(_ -> known)
            .flatMap(found -> possible.stream().filter(found::isSameRecord).findFirst());
    if (own.isPresent()) {
      Stamp settled = own.get().role() == Role.PENDING ? own.get().as(Role.COPIED) : own.get();
      compacted.add(settled);
      unchanged.accept(settled);
    } else if (now.isPresent() || !known || !mayBeAbsent(possible)) {
      possible.forEach(compacted::add);
      changed.accept(
          new Change(entries.getFirst().id(), possible.reversed().stream().findFirst(), now));
    }
  }

  private boolean mayBeAbsent(List<Stamp> possible) {
    return possible.isEmpty()
        || possible.stream()
            .anyMatch(one ->
                one.role() == Role.PENDING
                    || one.expiryMillis() != 0 && one.expiryMillis() <= clockMillis);
  }

  /** Appends {@code stamps} durably. Only after {@link #compare}, which removes a torn end. */
  void note(Stream<Stamp> stamps) {
    stamps.forEach(journal.orElseThrow()::add);
    journal.orElseThrow().sync();
  }

  private void closeJournal() {
    journal.ifPresent(EntryFile::close);
    journal = Optional.empty();
  }

  @Override
  public void close() {
    try (omissions) {
      closeJournal();
    }
  }
}
