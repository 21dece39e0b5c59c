package io.raftwood.cli.transfer.cluster;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.backup.DatabaseLimits;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.transfer.item.ImportItem;
import io.raftwood.cli.transfer.item.ItemSink;
import io.raftwood.kv.RecordItem;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.server.response.DatabasesResponse;
import io.raftwood.server.response.DatabasesResponse.Database;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What an import may add to the databases that have a limit, by their sizes when it began. Beyond
 * that the cluster would evict keys, or reject writes. Methods throw {@link
 * CommandFailedException}. Not thread-safe.
 */
public final class DatabaseRoom {
  private final CommandSession session;
  private final TargetKeys target;
  private final Map<Integer, Long> taken = new HashMap<>();
  private final Map<Integer, Map<Bytes, Long>> replaced = new HashMap<>();
  private Optional<Map<Integer, Database>> known = Optional.empty();

  public DatabaseRoom(CommandSession session, TargetKeys target) {
    this.session = session;
    this.target = target;
  }

  /**
   * What {@code part} adds to a database's size; {@code first} if it begins its key. Database 0
   * counts only keys.
   */
  public static long bytes(ImportItem.OfDatabase part, boolean first) {
    if (part instanceof ImportItem.OfKey key) {
      return key.bytes() + (first ? key.name().length() : 0);
    }
    return part.database() == 0 ? 0 : part.bytes();
  }

  private Map<Integer, Database> limited() {
    if (known.isEmpty()) {
      known = Optional.of(ask());
    }
    return known.get();
  }

  private Map<Integer, Database> ask() {
    DatabasesResponse listing = new DatabaseLimits(session).listing();
    Map<Integer, Database> limited =
        listing.databases().stream()
            .filter(database -> database.limit() > 0)
            .collect(Collectors.toMap(Database::database, Function.identity()));
    List<String> silent = listing.unavailable();
    if (!limited.isEmpty() && !silent.isEmpty()) {
      throw new CommandFailedException(
          ExitCode.UNAVAILABLE,
          "the sizes of the databases with a limit are unknown: no answer from "
              + String.join(", ", silent));
    }
    return limited;
  }

  public boolean hasLimits() {
    return !limited().isEmpty();
  }

  public boolean isLimited(int database) {
    return limited().containsKey(database);
  }

  /** Measures the keys that the next items of {@code database} will replace whole. */
  public void replacing(int database, List<Bytes> names) {
    if (isLimited(database)) {
      replaced.put(database, target.sizes(database, names));
    }
  }

  /**
   * The part of {@code bytes} by which they make the key {@code name} outgrow the one that it
   * replaces. A key that shrinks gives no room to others, since they may be written before it.
   */
  public long growth(int database, Bytes name, long bytes) {
    Map<Bytes, Long> left = replaced.getOrDefault(database, Map.of());
    long reused = Math.min(bytes, left.getOrDefault(name, 0L));
    if (reused > 0) {
      left.merge(name, -reused, Long::sum);
    }
    return bytes - reused;
  }

  private void take(ImportItem.OfKey part, boolean first) {
    take(part.database(), growth(part.database(), part.name(), bytes(part, first)));
  }

  /** Fails unless {@code database} has room for {@code bytes} more. */
  public void take(int database, long bytes) {
    if (!isLimited(database) || bytes == 0) {
      return;
    }
    Database listed = limited().get(database);
    long added = taken.merge(database, bytes, Long::sum);
    if (listed.bytes() + added > listed.limit()) {
      throw new CommandFailedException(
          ExitCode.FAILED,
          ("database %d has about %d bytes and a limit of %d, so %d more would %s. Import less, or"
                  + " raise the limit with 'raftwood admin databases limit'")
              .formatted(
                  database,
                  listed.bytes(),
                  listed.limit(),
                  added,
                  "noeviction".equals(listed.policy()) ? "stop its writes" : "cause eviction"));
    }
  }

  /** For a source that is not counted beforehand: stops at the first item without room. */
  public ItemSink guard(ItemSink sink) {
    return new ItemSink() {
      private Bytes object = Bytes.EMPTY;

      @Override
      public void record(int database, RecordItem item) {
        take(new ImportItem.StringKey(database, item), true);
        sink.record(database, item);
      }

      @Override
      public void element(int database, ElementItem item) {
        take(new ImportItem.Element(database, item), !object.equals(item.object()));
        object = item.object();
        sink.element(database, item);
      }
    };
  }
}
