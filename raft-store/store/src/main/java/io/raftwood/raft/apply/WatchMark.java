package io.raftwood.raft.apply;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.level.Feature;
import io.raftwood.raft.Command;
import io.raftwood.raft.CorruptEntryException;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.Machine;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.slot.SlotRule;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageView;

/**
 * Keeps the marks of the databases whose keys have been watched. Until it has one, a database other
 * than 0 reports no changes of keys, or a busy Redis cache would push all other changes out of the
 * group's ring. Nothing removes a mark. They are a system row, so that they outlast flushes and
 * splits, and do not keep a restore from beginning. Stateless.
 */
public final class WatchMark implements Machine {
  private static final Feature FEATURE = Feature.HTTP_DATABASES;
  private static final Bytes KEY = Bytes.of(Keyspace.META.tag(), KernelRow.WATCH_MARKS.tag());

  /** The database of a command or a query. */
  private static final Layout<Integer> LAYOUT = Layout.inFormat(1, SlotRule.PINNABLE);

  /** The result of a query for a database that has its mark. */
  public static final Bytes MARKED = Bytes.of(1);

  public static Command command(int database) {
    return Command.of(Family.WATCH_MARK.id(), LAYOUT.encode(database));
  }

  public static Query query(int database) {
    return new Query(Family.WATCH_MARK.id(), LAYOUT.encode(database));
  }

  /**
   * Whether {@code group} reports the keys of {@code database}. Looks up nothing below level 10.
   */
  public static boolean isSet(ApplyContext group, int database) {
    return database == 0 || (FEATURE.isEnabledAt(group.level()) && isSet(group.batch(), database));
  }

  private static boolean isSet(StorageView group, int database) {
    return (read(group) & 1 << database) != 0;
  }

  /** A bit for each marked database. */
  static int read(StorageView group) {
    return group.get(KEY).map(row -> new ByteReader(row).u16()).orElse(0);
  }

  @Override
  public int family() {
    return Family.WATCH_MARK.id();
  }

  /** A watch only reads, as far as its client knows, so it must begin also with full disks. */
  @Override
  public boolean adds(Bytes command) {
    return false;
  }

  @Override
  public int commandLevel(Bytes command) {
    return FEATURE.level();
  }

  @Override
  public int queryLevel(Bytes query) {
    return FEATURE.level();
  }

  @Override
  public Bytes apply(ApplyContext context, Bytes command) {
    int marks = read(context.batch()) | 1 << decode(command);
    context.batch().put(KEY, new ByteWriter(Short.BYTES).u16(marks).toBytes());
    return Bytes.EMPTY;
  }

  private static int decode(Bytes command) {
    try {
      return LAYOUT.decode(command);
    } catch (MalformedBytesException e) {
      throw new CorruptEntryException("watch mark: " + e.getMessage(), e);
    }
  }

  @Override
  public Bytes query(QueryContext context, Bytes query) {
    return isSet(context.view(), LAYOUT.decode(query)) ? MARKED : Bytes.of(0);
  }
}
