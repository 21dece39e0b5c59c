package io.raftwood.kv;

import io.raftwood.bytes.Bytes;
import io.raftwood.slot.RoutingKey;
import io.raftwood.slot.SlotRange;
import java.util.Optional;

/**
 * A read of records. Immutable; encoded by {@link KvQueryCodec}; evaluated by {@code
 * kv.machine.KvMachine}. An expired record is found by none.
 *
 * <p>{@code size} is 0..{@link KvLimits#PAGE_RECORDS_MAX}, {@code offset} 0..{@link
 * KvLimits#OFFSET_MAX}. A page that would hold more than {@link KvLimits#PAGE_BYTES_MAX} is refused
 * with {@link KvResult.PageTooLarge}. Positions count what has expired and is not purged yet.
 */
public sealed interface KvQuery {
  <R> R dispatch(Handler<R> handler);

  /**
   * The routing key.
   *
   * @throws IllegalArgumentException when it has none: it is sent to a group or a replica
   */
  default RoutingKey routingKey() {
    throw new IllegalArgumentException("not routed: " + this);
  }

  /**
   * The record: {@link KvResult.Found}, {@link KvResult.Absent}, or {@link KvResult.WrongKind} if
   * the table holds another kind.
   */
  record Get(RecordId id) implements KvQuery {
    @Override
    public RoutingKey routingKey() {
      return id;
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.get(this);
    }
  }

  /** Like {@link Get} without the value: {@link KvResult.Exists}. */
  record Exist(RecordId id) implements KvQuery {
    @Override
    public RoutingKey routingKey() {
      return id;
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.exist(this);
    }
  }

  /**
   * One replica's copy of a record, with its log position: {@link KvResult.Observed}. Sent to a
   * replica, to compare it with another.
   */
  record Observe(RecordId id) implements KvQuery {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.observe(this);
    }
  }

  /**
   * Members of a sorted set by rank, 0 = the lowest score, ties in byte order of the members:
   * {@link KvResult.Page}, {@link KvResult.Absent} for an unknown table, {@link
   * KvResult.WrongKind}.
   *
   * @param reverse from the last member to the first; the offset counts from there
   */
  record RangeByRank(Bytes table, long offset, int size, boolean withScores, boolean reverse)
      implements KvQuery {
    public RangeByRank(Bytes table, long offset, int size, boolean withScores) {
      this(table, offset, size, withScores, false);
    }

    @Override
    public RoutingKey routingKey() {
      return RoutingKey.of(table);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.rangeByRank(this);
    }
  }

  /** Like {@link RangeByRank} among the members with {@code min <= score <= max}. */
  record RangeByScore(
      Bytes table, long min, long max, long offset, int size, boolean withScores, boolean reverse)
      implements KvQuery {
    public RangeByScore(
        Bytes table, long min, long max, long offset, int size, boolean withScores) {
      this(table, min, max, offset, size, withScores, false);
    }

    @Override
    public RoutingKey routingKey() {
      return RoutingKey.of(table);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.rangeByScore(this);
    }
  }

  /**
   * A member's offset in {@link RangeByRank}: {@link KvResult.Rank}, {@link KvResult.Absent} or
   * {@link KvResult.WrongKind}.
   */
  record RankOf(Bytes table, Bytes member, boolean reverse) implements KvQuery {
    @Override
    public RoutingKey routingKey() {
      return RoutingKey.of(table);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.rankOf(this);
    }
  }

  /**
   * The records of all kinds in a range of slots, by slot, kind, table and name: {@link
   * KvResult.Page}. Sent to a group, not of a record's slot.
   */
  record ListRecords(SlotRange slots, long offset, int size, boolean withValues)
      implements KvQuery {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.listRecords(this);
    }
  }

  /**
   * A table's records in a range of slots, by slot and name: {@link KvResult.Page}, {@link
   * KvResult.Absent} for an unknown table, {@link KvResult.WrongKind}. Sent to a group.
   *
   * @param kind any but a key
   */
  record ListTable(
      RecordKind kind, Bytes table, SlotRange slots, long offset, int size, boolean withValues)
      implements KvQuery {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.listTable(this);
    }
  }

  /**
   * Keys, or one table's records, whose name begins with {@code prefix}, by slot and name, after a
   * cursor: {@link KvResult.Page}, never refused for its size but shorter instead. A table of
   * whatever kind; an unknown one has no records. Sent to a group.
   *
   * @param table empty = keys
   * @param after the last record of the page before; empty = from the beginning
   * @param size 1..{@link KvLimits#PAGE_RECORDS_MAX}
   * @param before the row key at which it ends, exclusive; from feature level 6
   * @param namesOnly whether all versions are 0, which spares the lookups; from feature level 10
   */
  record Scan(
      Bytes table,
      Bytes prefix,
      Optional<Bytes> after,
      int size,
      boolean withValues,
      Optional<Bytes> before,
      boolean namesOnly)
      implements KvQuery {
    public Scan(
        Bytes table,
        Bytes prefix,
        Optional<Bytes> after,
        int size,
        boolean withValues,
        Optional<Bytes> before) {
      this(table, prefix, after, size, withValues, before, false);
    }

    public Scan(Bytes table, Bytes prefix, Optional<Bytes> after, int size, boolean withValues) {
      this(table, prefix, after, size, withValues, Optional.empty());
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.scan(this);
    }
  }

  /**
   * Keys, or one table's records, in the byte order of their names: {@link KvResult.Range}, or
   * {@link KvResult.WrongKind} if the table holds another kind. An unknown table has no records.
   * Sent to a group, which returns only its own.
   *
   * @param table empty for keys
   * @param reverse from the last name to the first
   * @param limit most records of the page, 1..{@link KvLimits#PAGE_RECORDS_MAX}
   * @param folders each stands for its records, as one without version and value; never in reverse
   */
  record Range(
      RecordKind kind,
      Bytes table,
      NameRange names,
      boolean reverse,
      int limit,
      boolean withValues,
      Optional<Folders> folders)
      implements KvQuery {
    public Range(
        RecordKind kind,
        Bytes table,
        NameRange names,
        boolean reverse,
        int limit,
        boolean withValues) {
      this(kind, table, names, reverse, limit, withValues, Optional.empty());
    }

    /** The folder that stands for {@code name}, if any. */
    public Optional<Bytes> folderOf(Bytes name) {
      return folders.flatMap(cut -> cut.of(name));
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.range(this);
    }
  }

  /**
   * How many records a {@link Range} has: {@link KvResult.RangeCount}, or {@link
   * KvResult.WrongKind}. Sent to a group.
   */
  record CountRange(RecordKind kind, Bytes table, NameRange names) implements KvQuery {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.countRange(this);
    }
  }

  /** The group's statistics: {@link KvResult.Totals}. Sent to a group. */
  record CountAll() implements KvQuery {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.countAll(this);
    }
  }

  /**
   * The statistics of one table ({@link KvResult.Tables} of one element, or {@link
   * KvResult.Absent}). Sent to a group.
   */
  record CountTable(Bytes table) implements KvQuery {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.countTable(this);
    }
  }

  /**
   * The statistics of the group's tables in byte order of their names, from behind {@code after}
   * on: {@link KvResult.Tables}. Sent to a group.
   *
   * @param after empty = from the beginning
   * @param size 1..{@link KvLimits#PAGE_RECORDS_MAX}
   */
  record CountTables(Bytes after, int size) implements KvQuery {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.countTables(this);
    }
  }

  /** One method for each query. */
  interface Handler<R> {
    R get(Get query);

    R exist(Exist query);

    R observe(Observe query);

    R rangeByRank(RangeByRank query);

    R rangeByScore(RangeByScore query);

    R rankOf(RankOf query);

    R listRecords(ListRecords query);

    R listTable(ListTable query);

    R scan(Scan query);

    R range(Range query);

    R countRange(CountRange query);

    R countAll(CountAll query);

    R countTable(CountTable query);

    R countTables(CountTables query);
  }
}
