package io.raftwood.kv;

import static io.raftwood.kv.KvSamples.FIELD;
import static io.raftwood.kv.KvSamples.GOLDEN;
import static io.raftwood.kv.KvSamples.HASH;
import static io.raftwood.kv.KvSamples.KEY;
import static io.raftwood.kv.KvSamples.LONG_TABLE;
import static io.raftwood.kv.KvSamples.MEMBER;
import static io.raftwood.kv.KvSamples.PLACE;
import static io.raftwood.kv.KvSamples.PREFIX;
import static io.raftwood.kv.KvSamples.SCORED;
import static io.raftwood.kv.KvSamples.SLOTS;
import static io.raftwood.kv.KvSamples.SORTED_SET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.fixtures.TotalDecoder;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KvQueryCodecTest {
  private static final TotalDecoder DECODER =
      new TotalDecoder(KvQueryCodec::decode, MalformedBytesException.class);

  private final KvValues values = KvSamples.values();

  @Test
  void queriesAreReadAsWrittenAndInNoOtherLength() {
    DECODER.reads(values::query, KvQueryCodec::encode, values.random());
  }

  @Test
  void queriesKeepFormatOneByteForByte() {
    keeps("get", new KvQuery.Get(RecordId.key(KEY)));
    keeps("exist", new KvQuery.Exist(RecordId.key(KEY)));
    keeps("field-get", new KvQuery.Get(FIELD));
    keeps("field-exist", new KvQuery.Exist(FIELD));
    keeps("member-get", new KvQuery.Get(MEMBER));
    keeps("member-exist", new KvQuery.Exist(MEMBER));
    keeps("score-get", new KvQuery.Get(SCORED));
    keeps("scored-exist", new KvQuery.Exist(SCORED));
    keeps("observe", new KvQuery.Observe(RecordId.key(KEY)));
    keeps("field-observe", new KvQuery.Observe(FIELD));
    keeps("member-observe", new KvQuery.Observe(MEMBER));
    keeps("scored-observe", new KvQuery.Observe(SCORED));
    keeps("range-by-rank", new KvQuery.RangeByRank(SORTED_SET, 300, 10, true));
    keeps("range-by-score", new KvQuery.RangeByScore(SORTED_SET, -2, 5, 300, 10, false));
    keeps("list-records", new KvQuery.ListRecords(SLOTS, 300, 1000, true));
    keeps(
        "list-table", new KvQuery.ListTable(RecordKind.HASH_FIELD, HASH, SLOTS, 300, 1000, false));
    keeps("scan-keys", new KvQuery.Scan(Bytes.EMPTY, PREFIX, Optional.empty(), 10, true));
    keeps(
        "scan-bounded",
        new KvQuery.Scan(Bytes.EMPTY, PREFIX, Optional.empty(), 10, true, Optional.of(PLACE)));
    keeps("scan-table", new KvQuery.Scan(HASH, PREFIX, Optional.of(PLACE), 10, false));
    NameRange prefix = NameRange.prefix(PREFIX);
    keeps("range-keys", new KvQuery.Range(RecordKind.KEY, Bytes.EMPTY, prefix, true, 10, true));
    NameRange behind = NameRange.ALL.behind(PREFIX, false);
    keeps("range-table", new KvQuery.Range(RecordKind.HASH_FIELD, HASH, behind, false, 10, false));
    Optional<Folders> folders = Optional.of(new Folders(1, Bytes.utf8(":")));
    keeps(
        "range-folders",
        new KvQuery.Range(RecordKind.HASH_FIELD, HASH, behind, false, 10, false, folders));
    keeps("count-range", new KvQuery.CountRange(RecordKind.KEY, Bytes.EMPTY, prefix));
    keeps("count-all", new KvQuery.CountAll());
    keeps("count-table", new KvQuery.CountTable(HASH));
    keeps("count-tables", new KvQuery.CountTables(HASH, 10));
  }

  @Test
  void ranksAndDescendingRangesWaitForLevelTen() {
    keeps("range-by-rank-reverse", new KvQuery.RangeByRank(SORTED_SET, 300, 10, true, true));
    keeps(
        "range-by-score-reverse",
        new KvQuery.RangeByScore(SORTED_SET, -2, 5, 300, 10, false, true));
    keeps("rank-of", new KvQuery.RankOf(SORTED_SET, SCORED.name(), true));
    assertThat(List.of("range-by-rank-reverse", "range-by-score-reverse", "rank-of"))
        .allMatch(name -> KvQueryCodec.level(GOLDEN.get(name)) == 10);
    assertThat(KvQueryCodec.level(GOLDEN.get("range-by-rank"))).isOne();
  }

  @Test
  void aScanOfNamesWaitsForLevelTen() {
    keeps(
        "scan-names",
        new KvQuery.Scan(
            Bytes.EMPTY, PREFIX, Optional.empty(), 10, false, Optional.of(PLACE), true));
    assertThat(KvQueryCodec.level(GOLDEN.get("scan-names"))).isEqualTo(10);
    assertThat(KvQueryCodec.isLong(GOLDEN.get("scan-names"))).isTrue();
    notWritten(new KvQuery.Scan(HASH, PREFIX, Optional.empty(), 1, true, Optional.empty(), true));
  }

  private void keeps(String name, KvQuery query) {
    assertThat(KvQueryCodec.encode(query)).as(name).isEqualTo(GOLDEN.get(name));
    assertThat(KvQueryCodec.decode(GOLDEN.get(name))).as(name).isEqualTo(query);
  }

  @Test
  void queriesOfUnknownFormatTagOrKeyLengthAreRefused() {
    DECODER.refuses(Bytes.of(2, 1, 1, 1));
    DECODER.refuses(Bytes.of(1, 1, 0));
    List<Integer> records = List.of(1, 2, 5, 17, 18, 21, 33, 34, 37, 49, 50, 51, 52, 53);
    List<Integer> groups = List.of(64, 65, 66, 67, 68, 69, 70, 71, 74, 75, 76);
    for (int tag = 0; tag < 256; tag++) {
      if (!records.contains(tag) && !groups.contains(tag)) {
        for (String name : List.of("get", "field-get", "range-by-rank", "count-all")) {
          DECODER.refuses(Bytes.of(1, tag).concat(GOLDEN.get(name).slice(2)));
        }
      }
    }
  }

  @Test
  void queriesBeyondTheLimitsAreNeitherWrittenNorRead() {
    int tooMany = KvLimits.PAGE_RECORDS_MAX + 1;
    long tooFar = KvLimits.OFFSET_MAX + 1;
    notWritten(new KvQuery.Get(RecordId.key(Bytes.EMPTY)));
    notWritten(new KvQuery.Get(RecordId.field(LONG_TABLE, KEY)));
    for (Bytes table : List.of(Bytes.EMPTY, LONG_TABLE, Bytes.of('a', 0))) {
      notWritten(new KvQuery.RangeByRank(table, 0, 1, true));
      notWritten(new KvQuery.RangeByScore(table, 0, 1, 0, 1, true));
      notWritten(new KvQuery.ListTable(RecordKind.SET_MEMBER, table, SLOTS, 0, 1, true));
      notWritten(new KvQuery.CountTable(table));
      DECODER.refuses(new ByteWriter().u8(1).u8(68).sized(table).toBytes());
      DECODER.refuses(new ByteWriter().u8(1).u8(51).sized(table).u8(0).u8(1).u8(1).toBytes());
    }
    notWritten(new KvQuery.Scan(LONG_TABLE, PREFIX, Optional.empty(), 1, true));
    notWritten(new KvQuery.ListTable(RecordKind.KEY, HASH, SLOTS, 0, 1, true));
    for (long offset : new long[] {-1, tooFar}) {
      notWritten(new KvQuery.RangeByRank(HASH, offset, 1, true));
      notWritten(new KvQuery.ListRecords(SLOTS, offset, 1, true));
      DECODER.refuses(window(offset, 1));
    }
    for (int size : new int[] {-1, tooMany}) {
      notWritten(new KvQuery.RangeByScore(HASH, 0, 1, 0, size, true));
      notWritten(new KvQuery.ListRecords(SLOTS, 0, size, true));
      DECODER.refuses(window(0, size));
    }
    assertThat(KvQueryCodec.decode(window(KvLimits.OFFSET_MAX, KvLimits.PAGE_RECORDS_MAX)))
        .isInstanceOf(KvQuery.ListRecords.class);
  }

  /** A listing of no slots. */
  private Bytes window(long offset, long size) {
    ByteWriter writer = new ByteWriter().u8(1).u8(64).u16(0).u16(0);
    return writer.varint(offset).varint(size).u8(1).toBytes();
  }

  @Test
  void queriesOfEmptyPagesWithoutPositionsAreNeitherWrittenNorRead() {
    for (int size : new int[] {-1, 0, KvLimits.PAGE_RECORDS_MAX + 1}) {
      notWritten(new KvQuery.Scan(HASH, PREFIX, Optional.empty(), size, true));
      notWritten(new KvQuery.CountTables(Bytes.EMPTY, size));
      notWritten(new KvQuery.Range(RecordKind.SET_MEMBER, HASH, NameRange.ALL, true, size, true));
      DECODER.refuses(new ByteWriter().u8(1).u8(69).u8(0).varint(size).toBytes());
      DECODER.refuses(new ByteWriter().u8(1).u8(66).u8(0).u8(0).u8(0).varint(size).u8(0).toBytes());
    }
  }

  @Test
  void queriesOfSlotsKindsOrFlagsThatAreNoneAreRefused() {
    Bytes tail = Bytes.of(0, 1, 1);
    for (int[] slots : new int[][] {{1, 0}, {0, 1025}, {1025, 1025}, {65535, 65535}}) {
      DECODER.refuses(
          new ByteWriter().u8(1).u8(64).u16(slots[0]).u16(slots[1]).raw(tail).toBytes());
    }
    for (int kind : new int[] {0, 4, 255}) {
      Bytes listTable = GOLDEN.get("list-table");
      DECODER.refuses(Bytes.of(1, 65, kind).concat(listTable.slice(3)));
    }
    notWritten(new KvQuery.Range(RecordKind.KEY, HASH, NameRange.ALL, true, 1, true));
    DECODER.refuses(Bytes.of(1, 70, 4, 1, 'h', 0, 0, 0, 1, 0));
    DECODER.refuses(Bytes.of(1, 70, 0, 0, 0, 0, 0, 0));
    DECODER.refuses(Bytes.of(1, 71, 1, 0, 0, 0));
    DECODER.refuses(Bytes.of(1, 64, 0, 0, 0, 1, 0, 1, 2));
    DECODER.refuses(Bytes.of(1, 66, 2, 0, 0, 1, 0));
    DECODER.refuses(Bytes.of(1, 66, 0, 0, 2, 1, 0));
  }

  @Test
  void queriesOfOneRecordAreToldFromTheOthersWhateverTheBytes() {
    for (String name : GOLDEN.names()) {
      if (name.matches(".*(get|exist|observe)")) {
        assertThat(KvQueryCodec.isOfOneRecord(GOLDEN.get(name))).as(name).isTrue();
      }
      if (name.matches("(range|list|scan|count)-.*")) {
        assertThat(KvQueryCodec.isOfOneRecord(GOLDEN.get(name))).as(name).isFalse();
      }
    }
    assertThat(KvQueryCodec.isOfOneRecord(Bytes.EMPTY)).isFalse();
    assertThat(KvQueryCodec.isOfOneRecord(Bytes.of(1))).isFalse();
  }

  private void notWritten(KvQuery query) {
    assertThatIllegalArgumentException().isThrownBy(() -> KvQueryCodec.encode(query));
  }
}
