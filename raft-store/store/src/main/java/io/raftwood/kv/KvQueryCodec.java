package io.raftwood.kv;

import static io.raftwood.kv.KvLimits.OFFSET_MAX;
import static io.raftwood.kv.KvLimits.PAGE_RECORDS_MAX;
import static io.raftwood.kv.RecordLayouts.BYTES;
import static io.raftwood.kv.RecordLayouts.KIND;
import static io.raftwood.kv.RecordLayouts.NAMES;
import static io.raftwood.kv.RecordLayouts.TABLE;
import static io.raftwood.kv.RecordLayouts.TABLE_KIND;
import static io.raftwood.kv.RecordLayouts.TABLE_OR_KEYS;
import static io.raftwood.kv.RecordLayouts.tableOf;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Fields;
import io.raftwood.bytes.Layout;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.bytes.Variants;
import io.raftwood.kv.KvQuery.CountAll;
import io.raftwood.kv.KvQuery.CountRange;
import io.raftwood.kv.KvQuery.CountTable;
import io.raftwood.kv.KvQuery.CountTables;
import io.raftwood.kv.KvQuery.Exist;
import io.raftwood.kv.KvQuery.Get;
import io.raftwood.kv.KvQuery.ListRecords;
import io.raftwood.kv.KvQuery.ListTable;
import io.raftwood.kv.KvQuery.Observe;
import io.raftwood.kv.KvQuery.Range;
import io.raftwood.kv.KvQuery.RangeByRank;
import io.raftwood.kv.KvQuery.RangeByScore;
import io.raftwood.kv.KvQuery.RankOf;
import io.raftwood.kv.KvQuery.Scan;
import io.raftwood.level.Feature;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.Family;
import io.raftwood.slot.SlotRange;
import java.util.Optional;

/**
 * The codec for queries of family {@link Family#KV}, specified in {@code docs/internals/formats}.
 */
public final class KvQueryCodec {
  private static final int FORMAT = 1;

  /** Added to 16 times the number of the record's kind. */
  private static final int GET = 1;

  private static final int EXIST = 2;
  private static final int OBSERVE = 5;

  private static final int RANGE_BY_RANK = 51;
  private static final int LIST_RECORDS = 64;
  private static final int LIST_TABLE = 65;
  private static final int SCAN = 66;
  private static final int COUNT_TABLES = 69;
  private static final int RANGE = 70;
  private static final int COUNT_RANGE = 71;
  private static final int FOLDER_RANGE = 72;
  private static final int BOUNDED_SCAN = 73;
  private static final int REVERSE_BY_RANK = 74;
  private static final int RANK_OF = 76;
  private static final int NAME_SCAN = 77;

  private static final Layout<SlotRange> SLOTS =
      f -> new SlotRange(f.u16(SlotRange::from), f.u16(SlotRange::to));

  private static final Layout<Folders> FOLDERS =
      f ->
          new Folders(
              f.count(Folders::start, 0, KvLimits.MEMBER_BYTES_MAX),
              f.sized(Folders::separator, 1, Folders.SEPARATOR_BYTES_MAX));

  /** All but the queries for one record: see {@link RecordFields}. */
  private static final Layout<KvQuery> LISTINGS =
      Variants.of(KvQuery.class)
          .add(RANGE_BY_RANK, RangeByRank.class, query -> !query.reverse(), f -> byRank(f, false))
          .add(52, RangeByScore.class, query -> !query.reverse(), f -> byScore(f, false))
          .add(REVERSE_BY_RANK, RangeByRank.class, f -> byRank(f, true))
          .add(75, RangeByScore.class, f -> byScore(f, true))
          .add(
              RANK_OF,
              RankOf.class,
              f ->
                  new RankOf(
                      f.field(RankOf::table, TABLE),
                      f.sized(RankOf::member, 1, KvLimits.MEMBER_BYTES_MAX),
                      f.flag(RankOf::reverse)))
          .add(
              LIST_RECORDS,
              ListRecords.class,
              f ->
                  new ListRecords(
                      f.field(ListRecords::slots, SLOTS),
                      f.varint(ListRecords::offset, 0, OFFSET_MAX),
                      f.count(ListRecords::size, 0, PAGE_RECORDS_MAX),
                      f.flag(ListRecords::withValues)))
          .add(
              LIST_TABLE,
              ListTable.class,
              f ->
                  new ListTable(
                      f.field(ListTable::kind, TABLE_KIND),
                      f.field(ListTable::table, TABLE),
                      f.field(ListTable::slots, SLOTS),
                      f.varint(ListTable::offset, 0, OFFSET_MAX),
                      f.count(ListTable::size, 0, PAGE_RECORDS_MAX),
                      f.flag(ListTable::withValues)))
          .add(NAME_SCAN, Scan.class, Scan::namesOnly, KvQueryCodec::nameScan)
          .add(SCAN, Scan.class, query -> query.before().isEmpty(), f -> scan(f, false))
          .add(BOUNDED_SCAN, Scan.class, f -> scan(f, true))
          .add(67, CountAll.class, f -> new CountAll())
          .add(68, CountTable.class, f -> new CountTable(f.field(CountTable::table, TABLE)))
          .add(
              COUNT_TABLES,
              CountTables.class,
              f ->
                  new CountTables(
                      f.sized(CountTables::after), f.count(CountTables::size, 1, PAGE_RECORDS_MAX)))
          .add(RANGE, Range.class, query -> query.folders().isEmpty(), f -> range(f, false))
          .add(COUNT_RANGE, CountRange.class, KvQueryCodec::countRange)
          .add(FOLDER_RANGE, Range.class, query -> !query.reverse(), f -> range(f, true))
          .inFormat(FORMAT);

  private KvQueryCodec() {}

  /** Throws {@link IllegalArgumentException} when the query breaks {@link KvLimits}. */
  public static Bytes encode(KvQuery query) {
    if (query instanceof Get get) {
      return ofRecord(get.id(), GET);
    }
    if (query instanceof Exist exist) {
      return ofRecord(exist.id(), EXIST);
    }
    return query instanceof Observe observe
        ? ofRecord(observe.id(), OBSERVE)
        : LISTINGS.encode(query);
  }

  /** Throws {@link MalformedBytesException}, and nothing else, when the bytes are not a query. */
  public static KvQuery decode(Bytes bytes) {
    if (!isOfOneRecord(bytes) || bytes.at(0) != FORMAT) {
      return LISTINGS.decode(bytes);
    }
    ByteReader reader = new ByteReader(bytes);
    reader.u8();
    int tag = reader.u8();
    RecordId id = RecordFields.readId(reader, RecordFields.kindOf(tag));
    reader.expectEnd();
    return switch (tag % RecordFields.TAGS_PER_KIND) {
      case GET -> new Get(id);
      case EXIST -> new Exist(id);
      case OBSERVE -> new Observe(id);
      default -> throw new MalformedBytesException("no KvQuery has tag " + tag);
    };
  }

  /** Whether {@code bytes} are a query for one record; never throws. */
  public static boolean isOfOneRecord(Bytes bytes) {
    int tag = bytes.length() < 2 ? RANGE_BY_RANK : bytes.at(1);
    int ofKind = tag % RecordFields.TAGS_PER_KIND;
    return tag < LIST_RECORDS && (ofKind <= EXIST || ofKind == OBSERVE);
  }

  /** The key that {@code bytes} get, or ask whether it exists; empty for other queries. */
  public static Optional<Bytes> keyOf(Bytes bytes) {
    int tag = bytes.length() < 2 ? 0 : bytes.at(1);
    return tag == GET || tag == EXIST
        ? Optional.of(RecordFields.readId(new ByteReader(bytes.slice(2)), RecordKind.KEY).name())
        : Optional.empty();
  }

  /** Whether {@code bytes} are a slow query: milliseconds, rarely a second. Never throws. */
  public static boolean isLong(Bytes bytes) {
    int tag = bytes.length() < 2 ? 0 : bytes.at(1);
    return tag == LIST_RECORDS
        || tag == LIST_TABLE
        || tag == SCAN
        || tag == BOUNDED_SCAN
        || tag == NAME_SCAN
        || tag == COUNT_TABLES
        || tag == COUNT_RANGE;
  }

  /** Whether {@code bytes} ask for a page of a range without folders; never throws. */
  public static boolean isRange(Bytes bytes) {
    return bytes.length() >= 2 && bytes.at(1) == RANGE;
  }

  /** The lowest feature level at which all nodes read {@code bytes}; never throws. */
  public static int level(Bytes bytes) {
    int tag = bytes.length() < 2 ? 0 : bytes.at(1);
    if (tag == NAME_SCAN) {
      return Feature.NAME_SCANS.level();
    }
    return tag >= REVERSE_BY_RANK && tag <= RANK_OF
        ? Feature.RECORD_VERBS.level()
        : FeatureLevel.FIRST;
  }

  private static Bytes ofRecord(RecordId id, int operation) {
    int tag = RecordFields.tag(id.kind(), operation);
    return RecordFields.writeId(RecordFields.start(id, FORMAT, tag, 0), id).toBytes();
  }

  private static RangeByRank byRank(Fields<RangeByRank> f, boolean reverse) {
    return new RangeByRank(
        f.field(RangeByRank::table, TABLE),
        f.varint(RangeByRank::offset, 0, OFFSET_MAX),
        f.count(RangeByRank::size, 0, PAGE_RECORDS_MAX),
        f.flag(RangeByRank::withScores),
        reverse);
  }

  private static RangeByScore byScore(Fields<RangeByScore> f, boolean reverse) {
    return new RangeByScore(
        f.field(RangeByScore::table, TABLE),
        f.u64(RangeByScore::min),
        f.u64(RangeByScore::max),
        f.varint(RangeByScore::offset, 0, OFFSET_MAX),
        f.count(RangeByScore::size, 0, PAGE_RECORDS_MAX),
        f.flag(RangeByScore::withScores),
        reverse);
  }

  private static Range range(Fields<Range> f, boolean withFolders) {
    RecordKind kind = f.field(Range::kind, KIND);
    return new Range(
        kind,
        f.field(Range::table, tableOf(kind)),
        f.field(Range::names, NAMES),
        !withFolders && f.flag(Range::reverse),
        f.count(Range::limit, 1, PAGE_RECORDS_MAX),
        f.flag(Range::withValues),
        withFolders
            ? Optional.of(f.field(query -> query.folders().orElseThrow(), FOLDERS))
            : Optional.empty());
  }

  private static CountRange countRange(Fields<CountRange> f) {
    RecordKind kind = f.field(CountRange::kind, KIND);
    return new CountRange(
        kind, f.field(CountRange::table, tableOf(kind)), f.field(CountRange::names, NAMES));
  }

  private static Scan nameScan(Fields<Scan> f) {
    Scan scan = scan(f, false);
    f.require(!scan.withValues(), "values");
    return new Scan(
        scan.table(),
        scan.prefix(),
        scan.after(),
        scan.size(),
        false,
        f.optional(Scan::before, BYTES),
        true);
  }

  private static Scan scan(Fields<Scan> f, boolean bounded) {
    return new Scan(
        f.field(Scan::table, TABLE_OR_KEYS),
        f.sized(Scan::prefix),
        f.optional(Scan::after, BYTES),
        f.count(Scan::size, 1, PAGE_RECORDS_MAX),
        f.flag(Scan::withValues),
        bounded ? Optional.of(f.sized(scan -> scan.before().orElseThrow())) : Optional.empty());
  }
}
