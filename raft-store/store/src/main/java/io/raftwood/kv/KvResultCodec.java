package io.raftwood.kv;

import static io.raftwood.kv.KvLimits.PAGE_RECORDS_MAX;
import static io.raftwood.kv.RecordLayouts.BYTES;
import static io.raftwood.kv.RecordLayouts.KIND;
import static io.raftwood.kv.RecordLayouts.TABLE;
import static io.raftwood.kv.RecordLayouts.TABLE_KIND;
import static io.raftwood.kv.RecordLayouts.tableOf;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Fields;
import io.raftwood.bytes.Layout;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.bytes.Variants;
import io.raftwood.kv.KvResult.AboveLimit;
import io.raftwood.kv.KvResult.Absent;
import io.raftwood.kv.KvResult.Crowded;
import io.raftwood.kv.KvResult.Deleted;
import io.raftwood.kv.KvResult.Exists;
import io.raftwood.kv.KvResult.Expiring;
import io.raftwood.kv.KvResult.Found;
import io.raftwood.kv.KvResult.Incremented;
import io.raftwood.kv.KvResult.Listed;
import io.raftwood.kv.KvResult.NoExpiry;
import io.raftwood.kv.KvResult.NotANumber;
import io.raftwood.kv.KvResult.Observed;
import io.raftwood.kv.KvResult.OutOfRange;
import io.raftwood.kv.KvResult.Page;
import io.raftwood.kv.KvResult.PageTooLarge;
import io.raftwood.kv.KvResult.Purged;
import io.raftwood.kv.KvResult.Range;
import io.raftwood.kv.KvResult.RangeCount;
import io.raftwood.kv.KvResult.Ranged;
import io.raftwood.kv.KvResult.Rank;
import io.raftwood.kv.KvResult.Removed;
import io.raftwood.kv.KvResult.Spread;
import io.raftwood.kv.KvResult.Stored;
import io.raftwood.kv.KvResult.TableStats;
import io.raftwood.kv.KvResult.Tables;
import io.raftwood.kv.KvResult.Totals;
import io.raftwood.kv.KvResult.VersionMismatch;
import io.raftwood.kv.KvResult.WrongKind;
import io.raftwood.raft.Family;
import java.util.List;
import java.util.Optional;

/**
 * The codec for results of family {@link Family#KV}, specified in {@code docs/internals/formats}.
 * Results of commands are stored by idempotency key, so their bytes may not change within a format.
 *
 * <p>The results of a successful put and get, and pages, are also written and read by hand: a
 * layout takes at least twice as long.
 */
public final class KvResultCodec {
  private static final int FORMAT = 1;
  private static final int STORED = 1;
  private static final int FOUND = 5;
  private static final int PAGE = 12;
  private static final int EXPIRING = 19;
  private static final int CROWDED_TAG = 23;
  private static final int KINDS = RecordKind.values().length;

  /** The encoded {@link Crowded}. */
  public static final Bytes CROWDED = Bytes.of(FORMAT, CROWDED_TAG);

  private static final Layout<KvStats> FIGURES =
      f -> new KvStats(f.u64(KvStats::count), f.u64(KvStats::size), f.u64(KvStats::capacity));

  private static final Layout<TableStats> TABLE_FIGURES =
      f ->
          new TableStats(
              f.field(TableStats::kind, TABLE_KIND),
              f.field(TableStats::table, TABLE),
              f.field(TableStats::figures, FIGURES));

  private static final Layout<RecordId> ID =
      f -> {
        RecordKind kind = f.field(RecordId::kind, KIND);
        RecordId id =
            new RecordId(kind, f.field(RecordId::table, tableOf(kind)), f.sized(RecordId::name));
        f.require(RecordFields.isName(kind, id.name()), "name length");
        return id;
      };

  private static final Layout<Listed> LISTED =
      f ->
          new Listed(
              f.field(Listed::id, ID), f.u32(Listed::version), f.optional(Listed::value, BYTES));

  private static final Layout<Ranged> RANGED =
      f ->
          new Ranged(
              f.sized(Ranged::name),
              f.u32(Ranged::version),
              f.u64(Ranged::modRevision),
              f.varint(Ranged::millisLeft),
              f.optional(Ranged::value, BYTES));

  /** The results that hold no other result. */
  private static final Variants<KvResult> PLAIN =
      Variants.of(KvResult.class)
          .add(STORED, Stored.class, f -> new Stored(f.u32(Stored::version)))
          .add(2, Deleted.class, f -> new Deleted(f.u32(Deleted::version)))
          .add(3, Absent.class, f -> new Absent())
          .add(4, VersionMismatch.class, f -> new VersionMismatch(f.u32(VersionMismatch::current)))
          .add(
              FOUND,
              Found.class,
              f ->
                  new Found(
                      f.u32(Found::version), f.u64(Found::modRevision), f.sized(Found::value)))
          .add(6, Exists.class, f -> new Exists(f.u32(Exists::version), f.u64(Exists::modRevision)))
          .add(
              7,
              Purged.class,
              f ->
                  new Purged(
                      f.count(Purged::removed, 0, KvLimits.PURGE_RECORDS_MAX),
                      f.flag(Purged::more)))
          .add(8, WrongKind.class, f -> new WrongKind())
          .add(9, NotANumber.class, f -> new NotANumber())
          .add(10, OutOfRange.class, f -> new OutOfRange())
          .add(
              11,
              Incremented.class,
              f -> new Incremented(f.u64(Incremented::number), f.u32(Incremented::version)))
          .add(PAGE, Page.class, KvResultCodec::page)
          .add(13, PageTooLarge.class, f -> new PageTooLarge())
          .add(
              14,
              Totals.class,
              f -> new Totals(f.field(Totals::keys, FIGURES), f.field(Totals::hashes, FIGURES)))
          .add(15, Tables.class, KvResultCodec::tables)
          .add(17, Range.class, KvResultCodec::range)
          .add(
              18,
              RangeCount.class,
              f -> new RangeCount(f.varint(RangeCount::count), f.optional(RangeCount::last, BYTES)))
          .add(20, AboveLimit.class, f -> new AboveLimit())
          .add(
              21,
              Removed.class,
              f ->
                  new Removed(
                      f.count(Removed::count, 0, PAGE_RECORDS_MAX),
                      f.optional(Removed::next, BYTES),
                      f.varint(Removed::index)))
          .add(22, Spread.class, f -> new Spread())
          .add(CROWDED_TAG, Crowded.class, f -> new Crowded())
          .add(24, NoExpiry.class, f -> new NoExpiry())
          .add(25, Rank.class, f -> new Rank(f.varint(Rank::rank), f.u32(Rank::version)));

  private static final Layout<KvResult> OBSERVED =
      PLAIN.only(Found.class, Absent.class, WrongKind.class);
  private static final Layout<KvResult> MAY_EXPIRE = PLAIN.only(Found.class, Exists.class);

  private static final Layout<KvResult> LAYOUT =
      PLAIN
          .add(
              16,
              Observed.class,
              f ->
                  new Observed(
                      f.u64(Observed::index),
                      f.u64(Observed::revision),
                      f.field(Observed::record, OBSERVED)))
          .add(EXPIRING, Expiring.class, KvResultCodec::expiring)
          .exhaustive()
          .inFormat(FORMAT);

  private KvResultCodec() {}

  /** Throws {@link IllegalArgumentException} when the result breaks {@link KvLimits}. */
  public static Bytes encode(KvResult result) {
    if (result instanceof Stored stored) {
      return RecordFields.writeVersion(start(Integer.BYTES).u8(STORED), stored.version()).toBytes();
    }
    if (result instanceof Found found) {
      return write(start(length(found)), found);
    }
    if (result instanceof Expiring expiring
        && expiring.millisLeft() > 0
        && expiring.record() instanceof Found found) {
      int bytes = ByteWriter.varintLength(expiring.millisLeft()) + 1 + length(found);
      return write(start(bytes).u8(EXPIRING).varint(expiring.millisLeft()), found);
    }
    return result instanceof Page page ? write(page) : LAYOUT.encode(result);
  }

  /** Throws {@link MalformedBytesException}, and nothing else, when the bytes are not a result. */
  public static KvResult decode(Bytes bytes) {
    ByteReader in = new ByteReader(bytes);
    KvResult result = in.u8() == FORMAT ? readFrequent(in) : null;
    if (result == null) {
      return LAYOUT.decode(bytes);
    }
    in.expectEnd();
    return result;
  }

  /** Null for all other results. */
  private static KvResult readFrequent(ByteReader in) {
    int tag = in.u8();
    if (tag == STORED) {
      return new Stored(RecordFields.readVersion(in));
    }
    if (tag == EXPIRING) {
      long millisLeft = in.varint();
      return in.u8() == FOUND ? new Expiring(millisLeft, readFound(in)) : null;
    }
    if (tag == PAGE) {
      return readPage(in);
    }
    return tag == FOUND ? readFound(in) : null;
  }

  private static Found readFound(ByteReader in) {
    return new Found(RecordFields.readVersion(in), in.u64(), in.sized());
  }

  private static ByteWriter start(int bytesAfterTag) {
    return new ByteWriter(2 + bytesAfterTag).u8(FORMAT);
  }

  private static int length(Found found) {
    return Integer.BYTES + Long.BYTES + ByteWriter.sizedLength(found.value());
  }

  private static int length(Optional<Bytes> bytes) {
    return bytes.isPresent() ? 1 + ByteWriter.sizedLength(bytes.get()) : 1;
  }

  private static Bytes write(ByteWriter out, Found found) {
    RecordFields.writeVersion(out.u8(FOUND), found.version());
    return out.u64(found.modRevision()).sized(found.value()).toBytes();
  }

  private static Bytes write(Page page) {
    List<Listed> records = page.records();
    RecordFields.require(records.size() <= PAGE_RECORDS_MAX, "count");
    int bytes = 1 + Long.BYTES + length(page.last()) + ByteWriter.varintLength(records.size());
    for (Listed listed : records) {
      bytes += 1 + RecordFields.length(listed.id()) + Integer.BYTES + length(listed.value());
    }
    ByteWriter out = start(bytes).u8(PAGE).u8(page.end() ? 1 : 0).u64(page.passed());
    write(out, page.last()).varint(records.size());
    for (Listed listed : records) {
      RecordFields.writeId(out.u8(listed.id().kind().number()), listed.id());
      write(RecordFields.writeVersion(out, listed.version()), listed.value());
    }
    return out.toBytes();
  }

  private static ByteWriter write(ByteWriter out, Optional<Bytes> bytes) {
    return bytes.isPresent() ? out.u8(1).sized(bytes.get()) : out.u8(0);
  }

  private static Page readPage(ByteReader in) {
    boolean end = below(2, in) == 1;
    long passed = in.u64();
    Optional<Bytes> last = readOptional(in);
    Listed[] records = new Listed[in.count(PAGE_RECORDS_MAX)];
    for (int i = 0; i < records.length; i++) {
      RecordId id = RecordFields.readId(in, RecordKind.of(below(KINDS, in)));
      records[i] = new Listed(id, RecordFields.readVersion(in), readOptional(in));
    }
    return new Page(List.of(records), end, passed, last);
  }

  private static Optional<Bytes> readOptional(ByteReader in) {
    return below(2, in) == 1 ? Optional.of(in.sized()) : Optional.empty();
  }

  private static int below(int limit, ByteReader in) {
    int number = in.u8();
    if (number >= limit) {
      throw new MalformedBytesException("a flag or kind of " + number);
    }
    return number;
  }

  private static Expiring expiring(Fields<Expiring> f) {
    long millisLeft = f.varint(Expiring::millisLeft);
    f.require(f.decoding() || millisLeft > 0, "time left");
    return new Expiring(millisLeft, f.field(Expiring::record, MAY_EXPIRE));
  }

  private static Page page(Fields<Page> f) {
    boolean end = f.flag(Page::end);
    long passed = f.u64(Page::passed);
    Optional<Bytes> last = f.optional(Page::last, BYTES);
    return new Page(f.list(Page::records, LISTED, PAGE_RECORDS_MAX), end, passed, last);
  }

  private static Tables tables(Fields<Tables> f) {
    boolean end = f.flag(Tables::end);
    return new Tables(f.list(Tables::tables, TABLE_FIGURES, PAGE_RECORDS_MAX), end);
  }

  private static Range range(Fields<Range> f) {
    Optional<Bytes> last = f.optional(Range::last, BYTES);
    return new Range(f.list(Range::records, RANGED, PAGE_RECORDS_MAX), last);
  }
}
