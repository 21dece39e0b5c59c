package io.raftwood.kv;

import io.raftwood.bytes.Bytes;
import java.util.List;
import java.util.Optional;

/**
 * Every outcome of a command or query on records. A failed condition is an outcome, never an
 * exception. Versions are u32: 1 for a new record, +1 for each overwrite (after 4,294,967,295 comes
 * 1). Mod-revisions are the group's revision at the last write.
 */
public sealed interface KvResult {
  <R> R dispatch(Handler<R> handler);

  /** A write happened, or was not needed; {@code version} is the record's version after it. */
  record Stored(long version) implements KvResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.stored(this);
    }
  }

  /** A delete happened; {@code version} is the version of the deleted record. */
  record Deleted(long version) implements KvResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.deleted(this);
    }
  }

  /** There is no such record or table (any more); nothing changed. */
  record Absent() implements KvResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.absent(this);
    }
  }

  /** The expected version was not met; nothing changed. {@code current} is 0 if there is none. */
  record VersionMismatch(long current) implements KvResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.versionMismatch(this);
    }
  }

  /**
   * A record.
   *
   * @param value of a sorted set's member its score in decimal text; of a set's member empty
   */
  record Found(long version, long modRevision, Bytes value) implements KvResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.found(this);
    }
  }

  /** A record without its value. */
  record Exists(long version, long modRevision) implements KvResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.exists(this);
    }
  }

  /**
   * A record that expires.
   *
   * @param millisLeft how long it has left to live, in replicated time; above 0
   * @param record {@link Found} or {@link Exists}
   */
  record Expiring(long millisLeft, KvResult record) implements KvResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.expiring(this);
    }
  }

  /**
   * One replica's copy of a record: exactly the state that the entries up to {@code index} make.
   *
   * @param index the log index of the last entry of that state
   * @param revision the group's revision of that state
   * @param record as {@link KvQuery.Get} returns: {@link Found}, {@link Absent} or {@link
   *     WrongKind}
   */
  record Observed(long index, long revision, KvResult record) implements KvResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.observed(this);
    }

    /** The record, if there is one. */
    public Optional<Found> found() {
      return record instanceof Found ? Optional.of((Found) record) : Optional.empty();
    }
  }

  /**
   * Housekeeping happened: a purge, or a move of records.
   *
   * @param removed number of records removed, or moved
   * @param more whether others wait
   */
  record Purged(int removed, boolean more) implements KvResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.purged(this);
    }
  }

  /**
   * Records of a range were removed.
   *
   * @param count those that had not expired
   * @param next the name, inclusive, from which the range may have more in this group
   * @param index the log index of the command's entry
   */
  record Removed(int count, Optional<Bytes> next, long index) implements KvResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.removed(this);
    }
  }

  /** Other groups may have records of the range; nothing changed. */
  record Spread() implements KvResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.spread(this);
    }
  }

  /** Other commands have used up the log entry's budget; nothing changed. */
  record Crowded() implements KvResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.crowded(this);
    }
  }

  /** The record has no expiry to remove; nothing changed. */
  record NoExpiry() implements KvResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.noExpiry(this);
    }
  }

  /** A member's rank, from 0, and its version. */
  record Rank(long rank, long version) implements KvResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.rank(this);
    }
  }

  /** The table holds records of another kind; nothing changed. */
  record WrongKind() implements KvResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.wrongKind(this);
    }
  }

  /** The field to be incremented holds no number; nothing changed. */
  record NotANumber() implements KvResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.notANumber(this);
    }
  }

  /** The number or score would leave the signed 64-bit range; nothing changed. */
  record OutOfRange() implements KvResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.outOfRange(this);
    }
  }

  /** The key would be larger than the limit of its whole database; nothing changed. */
  record AboveLimit() implements KvResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.aboveLimit(this);
    }
  }

  /** An increment happened; {@code number} is the field's new one. */
  record Incremented(long number, long version) implements KvResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.incremented(this);
    }
  }

  /**
   * A page of a listing.
   *
   * @param records in the listing's order; fewer than asked for only at the end (or, in a scan, for
   *     their size)
   * @param end whether nothing follows
   * @param passed positions from the beginning of the listing to the end of this page, those left
   *     out by the offset included; if {@code end}, the length of the listing. 0 in a scan
   * @param last the place of the last record looked at, for {@link KvQuery.Scan#after}; only in a
   *     scan that is not at its end
   */
  record Page(List<Listed> records, boolean end, long passed, Optional<Bytes> last)
      implements KvResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.page(this);
    }
  }

  /**
   * A record on a page.
   *
   * @param value present if asked for and the kind has one; of a sorted set's member its score in
   *     decimal text
   */
  record Listed(RecordId id, long version, Optional<Bytes> value) {
    /** Bytes of its name and value, which {@link KvLimits#PAGE_BYTES_MAX} counts. */
    public int bytes() {
      return id.name().length() + value.map(Bytes::length).orElse(0);
    }
  }

  /** The page would hold more than {@link KvLimits#PAGE_BYTES_MAX}: ask for fewer records. */
  record PageTooLarge() implements KvResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.pageTooLarge(this);
    }
  }

  /** A group's statistics. */
  record Totals(KvStats keys, KvStats hashes) implements KvResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.totals(this);
    }
  }

  /**
   * Statistics of tables, in byte order of their names.
   *
   * @param end whether no table follows
   */
  record Tables(List<TableStats> tables, boolean end) implements KvResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.tables(this);
    }
  }

  /**
   * One table of one group.
   *
   * @param figures size and capacity are counted for hashes only
   */
  record TableStats(RecordKind kind, Bytes table, KvStats figures) {}

  /**
   * A page of a range.
   *
   * @param records in its order; may be fewer than asked for, even none, before the end
   * @param last the last name looked at, to go on behind it ({@link NameRange#behind}); empty =
   *     nothing follows
   */
  record Range(List<Ranged> records, Optional<Bytes> last) implements KvResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.range(this);
    }
  }

  /**
   * A record in a range.
   *
   * @param millisLeft how long it has left to live, in replicated time; 0 = it never expires
   * @param value present if asked for and the kind has one; of a sorted set's member its score in
   *     decimal text
   */
  record Ranged(
      Bytes name, long version, long modRevision, long millisLeft, Optional<Bytes> value) {
    /** Bytes of its name and value, which {@link KvLimits#RANGE_BYTES_MAX} counts. */
    public int bytes() {
      return name.length() + (value.isPresent() ? value.get().length() : 0);
    }
  }

  /**
   * How many records a range has.
   *
   * @param last if present, only those up to this name were counted: go on behind it
   */
  record RangeCount(long count, Optional<Bytes> last) implements KvResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.rangeCount(this);
    }
  }

  /** One method for each result. */
  interface Handler<R> {
    R stored(Stored result);

    R deleted(Deleted result);

    R absent(Absent result);

    R versionMismatch(VersionMismatch result);

    R found(Found result);

    R exists(Exists result);

    R expiring(Expiring result);

    R observed(Observed result);

    R purged(Purged result);

    R removed(Removed result);

    R spread(Spread result);

    R crowded(Crowded result);

    R noExpiry(NoExpiry result);

    R rank(Rank result);

    R wrongKind(WrongKind result);

    R notANumber(NotANumber result);

    R outOfRange(OutOfRange result);

    R aboveLimit(AboveLimit result);

    R incremented(Incremented result);

    R page(Page result);

    R pageTooLarge(PageTooLarge result);

    R range(Range result);

    R rangeCount(RangeCount result);

    R totals(Totals result);

    R tables(Tables result);
  }
}
