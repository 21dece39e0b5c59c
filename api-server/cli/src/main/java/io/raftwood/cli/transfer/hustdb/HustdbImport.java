package io.raftwood.cli.transfer.hustdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.PrintableBytes;
import io.raftwood.cli.backup.TransferProgress;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.command.Gaps;
import io.raftwood.cli.command.Plural;
import io.raftwood.cli.transfer.hustdb.Entry.Copy;
import io.raftwood.cli.transfer.hustdb.Entry.Role;
import io.raftwood.cli.transfer.hustdb.Entry.Stamp;
import io.raftwood.cli.transfer.hustdb.HustdbNodes.Checked;
import io.raftwood.cli.transfer.hustdb.HustdbNodes.Life;
import io.raftwood.cli.transfer.hustdb.TargetRecords.Write;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordItem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/**
 * One run of the import from hustdb. It joins the nodes' exports with what earlier runs have
 * written, deletes what is gone, and writes what differs. Methods throw {@link
 * CommandFailedException}. Not thread-safe.
 */
final class HustdbImport {
  private final HustdbOptions options;
  private final TtlRules rules;
  private final HustdbNodes nodes;
  private final Ledger ledger;
  private final TargetRecords target;
  private final Gaps gaps;
  private final MoveDisplay display;
  private long unchanged;
  private long expired;
  private long toCheck;

  /** A record that may have to be written. */
  private record Candidate(
      RecordId id, Optional<Stamp> before, Choice choice, OptionalLong ttlMillis) {}

  HustdbImport(
      HustdbOptions options,
      TtlRules rules,
      HustdbNodes nodes,
      Ledger ledger,
      CommandSession session,
      Gaps gaps,
      MoveDisplay display) {
    this.options = options;
    this.rules = rules;
    this.nodes = nodes;
    this.ledger = ledger;
    this.target = new TargetRecords(session, ledger, gaps);
    this.gaps = gaps;
    this.display = display;
  }

  void run() throws IOException {
    // A wrong login must show before the writers are stopped.
    long copies = nodes.count();
    Path gone = ledger.scratch("gone");
    Path candidates = ledger.scratch("candidates");
    try (Partitions records = new Partitions(ledger.scratch("hustdb"))) {
      requireOwnRecords(records::add);
      ledger.tie(nodes.routing().nodes());
      if (options.isFinal()) {
        display.awaitStoppedWriters();
        nodes.writes(/* deletes= */ false);
      }
      nodes.export(records::add, display.phase(copies), options.isFinal());
      plan(records, gone, candidates, display.step(copies));
      // Deletes go first, because a table may have changed its type.
      delete(gone);
      write(candidates);
    } finally {
      Files.deleteIfExists(gone);
      Files.deleteIfExists(candidates);
    }
    if (options.isFinal()) {
      requireOwnRecords(_ -> {});
      long writes = nodes.writes(/* deletes= */ rules.isEmpty() && expired == 0);
      if (writes > 0) {
        gaps.add(
            Plural.of(writes, "write")
                + " or repairs that hustdb's nodes took meanwhile: stop the writers, and repeat");
      }
    }
    rules.unused().forEach(rule -> display.warn(rule + " matches no record"));
    display.result(
        "imported: " + target.summary() + ", " + unchanged + " unchanged, " + expired + " expired");
  }

  private void requireOwnRecords(Consumer<Stamp> each) throws IOException {
    LongAdder changes = new LongAdder();
    StringBuilder first = new StringBuilder();
    ledger.compare(
        display.step(0),
        /* withValues= */ false,
        each,
        change -> {
          changes.increment();
          if (first.isEmpty()) {
            first.append(PrintableBytes.escaped(Omissions.nameOf(change.id())));
          }
        },
        _ -> {});
    if (changes.sum() > 0) {
      throw target.writtenByClients(
          Plural.of(changes.sum(), "record") + ", such as '%.60s'".formatted(first));
    }
  }

  private void plan(Partitions records, Path gone, Path candidates, TransferProgress pace) {
    try (EntryFile deletes = new EntryFile(gone);
        EntryFile checks = new EntryFile(candidates)) {
      records.drain(entries -> {
        Candidate record = candidate(entries);
        if (record.choice.ambiguous()) {
          ledger
              .omissions()
              .add(
                  record.id, "different spellings in URLs lead to different values; one was taken");
        }
        if (record.choice.copies().isEmpty()) {
          record.before.ifPresent(deletes::add);
          if (copiesIn(entries).stream().anyMatch(copy -> nodes.isUp(copy.node()))) {
            ledger
                .omissions()
                .add(record.id, "only nodes other than its masters have it; --any-node takes it");
          }
        } else if (isUpToDate(record)) {
          unchanged++;
        } else {
          entries.forEach(checks::add);
          toCheck++;
        }
        pace.passed("comparing", 0, entries.size() - (record.before.isPresent() ? 1 : 0));
      });
    }
  }

  private static List<Copy> copiesIn(List<Entry> entries) {
    List<Copy> copies = new ArrayList<>(entries.size());
    for (Entry entry : entries) {
      if (entry instanceof Copy copy) {
        copies.add(copy);
      }
    }
    return copies;
  }

  private Candidate candidate(List<Entry> entries) {
    RecordId id = entries.getFirst().id();
    List<Copy> copies = copiesIn(entries);
    Choice choice = Choice.of(id, copies, nodes.routing(), nodes::isUp);
    if (choice.copies().isEmpty() && options.takesAnyNode()) {
      copies.removeIf(copy -> !nodes.isUp(copy.node()));
      copies.sort(Comparator.comparingInt(Copy::node));
      choice = new Choice(copies, Spelling.UNREACHABLE, false);
    }
    Optional<Stamp> before =
        entries.getFirst() instanceof Stamp stamp ? Optional.of(stamp) : Optional.empty();
    return new Candidate(id, before, choice, rules.millisOf(id));
  }

  /** A record that can expire looks the same afterwards, so the final run asks for each. */
  private boolean isUpToDate(Candidate record) {
    boolean mayHaveExpired = options.isFinal() && record.ttlMillis.orElse(0) > 0;
    return !mayHaveExpired
        && record.before.isPresent()
        && Choice.item(record.choice.copies().getFirst(), 0)
            .filter(item -> isStored(record, item))
            .isPresent();
  }

  private static boolean isStored(Candidate record, RecordItem item) {
    return record
        .before
        .filter(stamp ->
            stamp.version() == item.version() && stamp.ttlMillis() == record.ttlMillis.orElse(0))
        .filter(stamp -> stamp.digest() == Stamp.digestOf(item.value()))
        .isPresent();
  }

  private void delete(Path gone) {
    TransferProgress pace = display.step(0);
    Chunks<Stamp> chunks =
        new Chunks<>(chunk -> {
          target.delete(chunk);
          pace.passed("deleting", 0, chunk.size());
        });
    EntryFile.read(gone, entry -> chunks.add((Stamp) entry, entry.id().name().length()));
    chunks.flush();
  }

  private void write(Path candidates) {
    TransferProgress pace = display.phase(toCheck);
    Chunks<Candidate> chunks = new Chunks<>(chunk -> write(chunk, pace));
    EntryFile.readRecords(
        candidates,
        entries ->
            chunks.add(
                candidate(entries),
                copiesIn(entries).stream()
                    .mapToLong(copy -> copy.id().name().length() + copy.value().length())
                    .sum()));
    chunks.flush();
  }

  private void write(List<Candidate> chunk, TransferProgress pace) {
    List<Optional<Checked>> checks = Requests.inParallel(chunk, this::firstAlive);
    List<Stamp> dead = new ArrayList<>();
    // Values grow as they are inflated.
    Chunks<Write> writes = new Chunks<>(target::write);
    long bytes = 0;
    for (int i = 0; i < chunk.size(); i++) {
      Candidate record = chunk.get(i);
      Optional<RecordItem> item = checks.get(i).flatMap(checked -> itemOf(record, checked));
      if (item.isEmpty()) {
        record.before.ifPresent(dead::add);
      } else if (isStored(record, item.get())) {
        unchanged++;
      } else {
        Stamp after =
            Stamp.of(
                item.get(),
                Role.COPIED,
                record.ttlMillis.orElse(0),
                record.choice.spellings(),
                Bytes.EMPTY);
        writes.add(new Write(record.before, item.get(), after), item.get().value().length());
        bytes += record.id.name().length() + item.get().value().length();
      }
    }
    target.delete(dead);
    writes.flush();
    pace.passed("writing", bytes, chunk.size());
  }

  /** The copy that a client would get; else one that has expired, if there is any. */
  private Optional<Checked> firstAlive(Candidate record) {
    Optional<Checked> found = Optional.empty();
    for (Copy copy : record.choice.copies()) {
      Checked checked = nodes.check(copy);
      if (checked.life() == Life.ALIVE) {
        return Optional.of(checked);
      }
      found = checked.life() == Life.EXPIRED ? Optional.of(checked) : found;
    }
    return found;
  }

  private Optional<RecordItem> itemOf(Candidate record, Checked checked) {
    if (checked.life() == Life.EXPIRED) {
      expired++;
      if (record.ttlMillis.isEmpty()) {
        ledger
            .omissions()
            .add(
                record.id,
                "expired, but no rule has a TTL for it: others like it would never expire. Add a rule");
      }
      return Optional.empty();
    }
    long ttl = record.ttlMillis.orElse(0);
    Optional<RecordItem> item =
        Choice.item(checked.copy(), ttl == 0 ? 0 : System.currentTimeMillis() + ttl);
    if (item.isEmpty()) {
      ledger
          .omissions()
          .add(record.id, "the name or value is above Raftwood's limits, or cannot be inflated");
    }
    return item;
  }
}
