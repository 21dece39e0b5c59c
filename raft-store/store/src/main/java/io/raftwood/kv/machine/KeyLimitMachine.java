package io.raftwood.kv.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.redis.DatabaseLimit;
import io.raftwood.level.Feature;
import io.raftwood.raft.Command;
import io.raftwood.raft.CorruptEntryException;
import io.raftwood.raft.Family;
import io.raftwood.raft.TransactionMemory;
import io.raftwood.raft.apply.LevelRow;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.KeyLimits;
import io.raftwood.raft.machine.Machine;
import io.raftwood.raft.machine.MeteredBatch;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageView;
import java.util.List;

/**
 * Keeps a data group's copy of the limits of databases, since apply cannot read the meta group. It
 * is a system row, so that it outlasts flushes and splits. Stateless.
 */
public final class KeyLimitMachine implements Machine {
  private static final Feature FEATURE = Feature.KEY_LIMITS;
  private static final Bytes KEY = Bytes.of(Keyspace.META.tag(), 101);
  private static final Layout<Long> LIMIT =
      f -> f.varint(bytes -> bytes, 0, DatabaseLimit.BYTES_MAX);

  /** Of the command and of the row. */
  private static final Layout<List<Long>> LAYOUT =
      Layout.inFormat(
          1,
          f -> {
            List<Long> bytes = f.list(all -> all, LIMIT, KvLimits.DATABASES);
            f.require(bytes.isEmpty() || bytes.size() == KvLimits.DATABASES, "number of databases");
            return bytes;
          });

  /** The command that stores {@code limits}, one for each database. */
  public static Command command(List<DatabaseLimit> limits) {
    return Command.of(Family.KEY_LIMIT.id(), LAYOUT.encode(bytes(limits)));
  }

  private static List<Long> bytes(List<DatabaseLimit> limits) {
    return limits.stream().anyMatch(DatabaseLimit::isSet)
        ? limits.stream().map(DatabaseLimit::bytes).toList()
        : List.of();
  }

  /** Whether {@code group} can store {@code limits}, and has others. */
  public static boolean isOutdated(StorageView group, List<DatabaseLimit> limits) {
    return !group.get(KEY).map(LAYOUT::decode).orElse(List.of()).equals(bytes(limits))
        && FEATURE.isEnabledAt(LevelRow.read(group));
  }

  /** The limits for a command, which the steps of a large transaction read and pay for once. */
  public static KeyLimits limits(ApplyContext group) {
    if (!FEATURE.isEnabledAt(group.level())) {
      return KeyLimits.NONE;
    }
    if (!(group.batch() instanceof MeteredBatch metered)) {
      return read(group.batch());
    }
    TransactionMemory memory = metered.account().memory();
    KeyLimits limits = memory.shared(KEY, KeyLimits.class).orElseGet(() -> read(metered));
    memory.share(KEY, limits, 0);
    return limits;
  }

  private static KeyLimits read(StorageView group) {
    return group.get(KEY).map(row -> new KeyLimits(LAYOUT.decode(row), 0)).orElse(KeyLimits.NONE);
  }

  @Override
  public int family() {
    return Family.KEY_LIMIT.id();
  }

  @Override
  public boolean adds(Bytes command) {
    return false;
  }

  @Override
  public int commandLevel(Bytes command) {
    return FEATURE.level();
  }

  @Override
  public Bytes apply(ApplyContext context, Bytes command) {
    if (decode(command).isEmpty()) {
      context.batch().delete(KEY);
    } else {
      context.batch().put(KEY, command);
    }
    return Bytes.EMPTY;
  }

  private static List<Long> decode(Bytes command) {
    try {
      return LAYOUT.decode(command);
    } catch (MalformedBytesException e) {
      throw new CorruptEntryException("limits of keys: " + e.getMessage(), e);
    }
  }

  @Override
  public Bytes query(QueryContext context, Bytes query) {
    throw new MalformedBytesException("the limits of keys have no queries");
  }
}
