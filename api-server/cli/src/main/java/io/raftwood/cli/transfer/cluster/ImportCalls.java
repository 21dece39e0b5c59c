package io.raftwood.cli.transfer.cluster;

import io.raftwood.backup.ArchivePage;
import io.raftwood.backup.Unstored;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.client.RequestWindow.Names;
import io.raftwood.cli.client.ResponseBody;
import io.raftwood.cli.client.Target;
import io.raftwood.cli.client.WriteOptions;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.transfer.item.ImportItem;
import io.raftwood.client.transport.Retry;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.RecordItem;
import io.raftwood.kv.redis.DatabaseItem;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.server.response.ImportResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/**
 * The requests that store items. Each has an idempotency key: otherwise a retry would bring back
 * what clients have popped since the first attempt. Methods throw {@link CommandFailedException}.
 * Thread-safe.
 */
public final class ImportCalls {
  private static final String PATH = "/admin/import";
  private static final Duration PAUSE = Duration.ofMillis(200);
  private static final int PAUSES_MAX = 1500;

  private final CommandSession session;

  private final boolean redisAlone;

  /** What became of the items of a call. */
  record Outcome(ImportCounts counts, List<Item> refused) {}

  /** An item as it is sent, and as it was read. */
  record Item(ImportItem.OfDatabase read, Bytes encoded) {
    static Item of(int database, RecordItem item) {
      return new Item(
          ImportItem.of(database, item), new DatabaseItem(database, item.encode()).encode());
    }

    static Item of(int database, ElementItem item) {
      return new Item(
          new ImportItem.Element(database, item),
          new DatabaseItem(database, item.encode()).encode());
    }

    /** That of its key or table. */
    long digest() {
      return read instanceof ImportItem.TableRecord(int database, RecordItem item)
          ? Unstored.ofTable(database, item.id().table())
          : Unstored.ofKey(read.database(), ((ImportItem.OfKey) read).name());
    }

    /** The records of a table may overlap, unless they disagree about its kind. */
    void addTo(Names names) {
      if (read instanceof ImportItem.TableRecord(int database, RecordItem item)) {
        long table = hash(database, item.id().table());
        names.share(~table, item.id().kind().number());
        names.add(31 * table + item.id().name().hashCode());
      } else {
        names.add(hash(read.database(), ((ImportItem.OfKey) read).name()));
      }
    }
  }

  static long hash(int database, Bytes name) {
    return (long) name.hashCode() * KvLimits.DATABASES + database;
  }

  ImportCalls(CommandSession session, boolean redisAlone) {
    this.session = session;
    this.redisAlone = redisAlone;
  }

  /** Names the key or table of {@code item}, which the cluster has refused, to people. */
  static String gap(ImportItem item) {
    return item instanceof ImportItem.TableRecord record
        ? record.table() + ": it is of another kind here"
        : item.label()
            + ": a client has changed its type meanwhile, or its elements do not fit together";
  }

  /** Stores {@code items} by {@code rule}. */
  Outcome put(ImportRule rule, List<Item> items) {
    ImportResponse response = send(rule.parameter, items);
    return new Outcome(ImportCounts.of(response), unstored(response, false, items));
  }

  /**
   * Stores {@code items} of keys that the import has begun or found absent. Only whether a count is
   * 0 has a meaning.
   */
  Outcome continueKeys(boolean overwrite, List<Item> items) {
    ImportCounts counts = ImportCounts.NONE;
    List<Item> refused = new ArrayList<>();
    List<Item> left = items;
    for (int pauses = 0; !left.isEmpty(); pauses++) {
      if (pauses > PAUSES_MAX) {
        throw new CommandFailedException(
            ExitCode.FAILED,
            left.get(0).read().label()
                + ": the entries that a client has trimmed are still being removed; run the import again");
      }
      LockSupport.parkNanos(pauses == 0 ? 0 : PAUSE.toNanos());
      ImportResponse response = send(overwrite ? "continue-overwrite" : "continue", left);
      counts = counts.plus(ImportCounts.of(response));
      refused.addAll(unstored(response, false, left));
      left = unstored(response, true, left);
    }
    return new Outcome(counts, refused);
  }

  private ImportResponse send(String rule, List<Item> items) {
    ApiRequest request =
        ApiRequest.write(PATH, Target.CLUSTER, WriteOptions.randomKey())
            // A second copy of a large request would only add to the load of a slow cluster.
            .withRetry(Retry.SEQUENTIAL)
            .with("family", 1)
            .with("rule", rule)
            .with("redis-alone", String.valueOf(redisAlone))
            .withBody(ArchivePage.encodeItems(items.stream().map(Item::encoded).toList()));
    try {
      return ResponseBody.read(session.send(request).text(), ImportResponse.class);
    } catch (CommandFailedException e) {
      // The advice for an unknown outcome is about an option that an import does not have.
      throw e.exitCode() == ExitCode.UNKNOWN
          ? new CommandFailedException(e.exitCode(), e.token(), e.reason())
          : e;
    }
  }

  /** Those of {@code items} whose keys or tables the response lists as deferred, or as refused. */
  private static List<Item> unstored(ImportResponse response, boolean deferred, List<Item> items) {
    if (response.unstored().isEmpty()) {
      return List.of();
    }
    Set<Long> digests =
        response.unstored().get().stream()
            .filter(one -> one.deferred() == deferred)
            .map(one -> HexFormat.fromHexDigitsToLong(one.digest()))
            .collect(Collectors.toSet());
    return items.stream().filter(item -> digests.contains(item.digest())).toList();
  }
}
