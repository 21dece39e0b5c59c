package io.raftwood.cli.transfer.hustdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.PrintableBytes;
import io.raftwood.cli.backup.TransferProgress;
import io.raftwood.cli.transfer.hustdb.Entry.Role;
import io.raftwood.cli.transfer.hustdb.Entry.Stamp;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Writes to hustdb what clients have changed in Raftwood since the last run in either direction.
 * Methods throw {@link CommandFailedException}. Not thread-safe.
 */
final class WayBack {
  private final FrontEnd hustdb;
  private final Ledger ledger;
  private final MoveDisplay display;
  private final boolean dryRun;

  /** How many copied records have each set of spellings. */
  private final long[] spellingCounts = new long[Spelling.ANY + 1];

  private Bytes lastObject = Bytes.EMPTY;
  private long changes;
  private long written;
  private long deleted;

  WayBack(FrontEnd hustdb, Ledger ledger, MoveDisplay display, boolean dryRun) {
    this.hustdb = hustdb;
    this.ledger = ledger;
    this.display = display;
    this.dryRun = dryRun;
  }

  void run() throws IOException {
    hustdb.requireNodesUp();
    Path gone = ledger.scratch("gone");
    Path changed = ledger.scratch("changed");
    try {
      plan(gone, changed);
      int usual = usualSpellings();
      TransferProgress pace = display.phase(changes);
      // Deletes go first, because a table may have changed its type.
      deleted = apply(gone, "delete", chunk -> Requests.inParallel(chunk, this::delete), pace);
      written = apply(changed, "write", chunk -> write(chunk, usual), pace);
    } finally {
      Files.deleteIfExists(gone);
      Files.deleteIfExists(changed);
    }
    display.result(
        (dryRun ? "would be exported: " : "exported: ")
            + written
            + " written, "
            + deleted
            + " deleted");
  }

  private void plan(Path gone, Path changed) throws IOException {
    try (EntryFile deletes = new EntryFile(gone);
        EntryFile writes = new EntryFile(changed)) {
      ledger.compare(
          display.step(0),
          /* withValues= */ true,
          this::countSpellings,
          change -> {
            changes++;
            change.before().ifPresent(this::countSpellings);
            int spellings = change.before().map(Stamp::spellings).orElse(0);
            change
                .now()
                .ifPresentOrElse(
                    now -> writes.add(now.spelled(spellings)),
                    () -> deletes.add(change.before().orElseThrow()));
          },
          this::omitObject);
    }
  }

  private void omitObject(Bytes name) {
    if (!name.equals(lastObject)) {
      ledger.omissions().add(RecordId.key(name), "hustdb holds no Redis objects");
    }
    lastObject = name;
  }

  private void countSpellings(Stamp stamp) {
    if (stamp.role() == Role.COPIED && stamp.spellings() < Spelling.ANY) {
      spellingCounts[stamp.spellings()]++;
    }
  }

  /**
   * The spellings for new records: as few as explain where all copied ones lay. Where nothing tells
   * two apart, both are written.
   */
  private int usualSpellings() {
    int usual = 0;
    while (true) {
      int chosen = usual;
      Map<Spelling, Long> explained = new EnumMap<>(Spelling.class);
      IntStream.range(0, spellingCounts.length)
          .filter(set -> (set & chosen) == 0 && spellingCounts[set] > 0)
          .forEach(set ->
              Spelling.in(set)
                  .forEach(one -> explained.merge(one, spellingCounts[set], Long::sum)));
      if (explained.isEmpty()) {
        return usual == 0 ? Spelling.ANY : usual;
      }
      long most = Collections.max(explained.values());
      usual |=
          explained.keySet().stream()
              .filter(one -> explained.get(one) == most)
              .mapToInt(Spelling::bit)
              .sum();
    }
  }

  /** Returns for how many records {@code action} has given a stamp, as it does if it succeeds. */
  private long apply(
      Path file,
      String verb,
      Function<List<Stamp>, List<Optional<Stamp>>> action,
      TransferProgress pace) {
    LongAdder count = new LongAdder();
    Chunks<Stamp> chunks =
        new Chunks<>(chunk -> {
          List<Stamp> done = action.apply(chunk).stream().flatMap(Optional::stream).toList();
          hustdb.requireNodesUp();
          if (dryRun) {
            done.forEach(stamp ->
                display.line(verb + " " + PrintableBytes.escaped(Omissions.nameOf(stamp.id()))));
          } else {
            ledger.note(done.stream());
          }
          count.add(done.size());
          pace.passed(
              "writing",
              chunk.stream().mapToLong(stamp -> stamp.value().length()).sum(),
              chunk.size());
        });
    EntryFile.read(
        file,
        entry ->
            chunks.add(
                (Stamp) entry, entry.id().name().length() + ((Stamp) entry).value().length()));
    chunks.flush();
    return count.sum();
  }

  private Optional<Stamp> delete(Stamp copied) {
    RecordId id = copied.id();
    List<Spelling> spellings = hustdb.spellings(id, copied.spellings());
    Optional<String> objection = FrontEnd.objection(id, spellings);
    if (objection.isPresent()) {
      return omit(id, objection.get());
    }
    long version = hustdb.version(id, spellings.getFirst());
    if (version != 0 && version != copied.version() && copied.role() == Role.COPIED) {
      return omit(id, "deleted in Raftwood, but written in hustdb since it was copied; it stays");
    }
    return dryRun || spellings.stream().allMatch(spelling -> hustdb.delete(id, spelling))
        ? Optional.of(copied.as(Role.GONE))
        : omit(id, "hustdb has not deleted it on both masters");
  }

  private List<Optional<Stamp>> write(List<Stamp> chunk, int usual) {
    List<Stamp> fitting = new ArrayList<>();
    for (Stamp changed : chunk) {
      Stamp now = changed.spellings() == 0 ? changed.spelled(usual) : changed;
      FrontEnd.objection(now.id(), hustdb.spellings(now.id(), now.spellings()))
          .or(() -> objection(now))
          .ifPresentOrElse(why -> ledger.omissions().add(now.id(), why), () -> fitting.add(now));
    }
    if (!dryRun) {
      // A write that is not confirmed must still be deleted there once a client deletes it here.
      ledger.note(fitting.stream().map(now -> now.as(Role.RETURNING)));
    }
    return Requests.inParallel(fitting, this::write);
  }

  private Optional<Stamp> write(Stamp now) {
    RecordId id = now.id();
    List<Spelling> spellings = hustdb.spellings(id, now.spellings());
    long ttl =
        now.expiryMillis() == 0
            ? 0
            : Math.max(1, Math.ceilDiv(now.expiryMillis() - System.currentTimeMillis(), 1000));
    if (!dryRun && !spellings.stream().allMatch(spelling -> write(now, spelling, ttl))) {
      return omit(
          id,
          "hustdb has not stored it on both masters: is its table of another type, or a node full?");
    }
    return ttl > KvLimits.TTL_SECONDS_MAX
        ? omit(id, "its TTL is above hustdb's 30 days, so it is stored without one")
        : Optional.of(now.as(Role.RETURNED));
  }

  private boolean write(Stamp now, Spelling spelling, long ttl) {
    if (now.id().kind() == RecordKind.SORTED_SET_MEMBER) {
      // With an unchanged score, hustdb would keep the former expiry.
      hustdb.delete(now.id(), spelling);
    }
    return hustdb.write(now.id(), spelling, now.value(), ttl);
  }

  private static Optional<String> objection(Stamp record) {
    boolean fits =
        record.id().kind() == RecordKind.SET_MEMBER
            || !record.value().isEmpty() && record.value().length() < KvLimits.VALUE_BYTES_MAX;
    return fits
        ? Optional.empty()
        : Optional.of("hustdb holds no value that is empty or has 32 MiB");
  }

  private Optional<Stamp> omit(RecordId id, String why) {
    ledger.omissions().add(id, why);
    return Optional.empty();
  }
}
