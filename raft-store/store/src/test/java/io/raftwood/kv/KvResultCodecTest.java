package io.raftwood.kv;

import static io.raftwood.kv.KvSamples.FIELD;
import static io.raftwood.kv.KvSamples.GOLDEN;
import static io.raftwood.kv.KvSamples.HASH;
import static io.raftwood.kv.KvSamples.KEY;
import static io.raftwood.kv.KvSamples.MEMBER;
import static io.raftwood.kv.KvSamples.PLACE;
import static io.raftwood.kv.KvSamples.PREFIX;
import static io.raftwood.kv.KvSamples.SCORED;
import static io.raftwood.kv.KvSamples.SET;
import static io.raftwood.kv.KvSamples.SORTED_SET;
import static io.raftwood.kv.KvSamples.VALUE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.fixtures.TotalDecoder;
import io.raftwood.kv.KvResult.Listed;
import io.raftwood.kv.KvResult.Ranged;
import io.raftwood.kv.KvResult.TableStats;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KvResultCodecTest {
  private static final TotalDecoder DECODER =
      new TotalDecoder(KvResultCodec::decode, MalformedBytesException.class);

  private final KvValues values = KvSamples.values();

  @Test
  void resultsAreReadAsWrittenAndInNoOtherLength() {
    DECODER.reads(values::result, KvResultCodec::encode, values.random());
  }

  @Test
  void resultsKeepFormatOneByteForByte() {
    long modRevision = 0x0102030405060708L;
    keeps("stored", new KvResult.Stored(1));
    keeps("deleted", new KvResult.Deleted(KvLimits.VERSION_MAX));
    keeps("absent", new KvResult.Absent());
    keeps("removed", new KvResult.Removed(1000, Optional.of(Bytes.utf8("k")), 300));
    keeps("spread", new KvResult.Spread());
    keeps("crowded", new KvResult.Crowded());
    keeps("no-expiry", new KvResult.NoExpiry());
    keeps("rank", new KvResult.Rank(300, 7));
    keeps("mismatch", new KvResult.VersionMismatch(9));
    keeps("found", new KvResult.Found(2, modRevision, VALUE));
    keeps("exists", new KvResult.Exists(2, modRevision));
    keeps("expiring", new KvResult.Expiring(300, new KvResult.Found(2, modRevision, VALUE)));
    keeps("exists-expiring", new KvResult.Expiring(300, new KvResult.Exists(2, modRevision)));
    keeps("purged", new KvResult.Purged(1000, true));
    keeps("wrong-kind", new KvResult.WrongKind());
    assertThat(KvResultCodec.encode(new KvResult.AboveLimit()).toHex()).isEqualTo("0114");
    keeps("not-a-number", new KvResult.NotANumber());
    keeps("out-of-range", new KvResult.OutOfRange());
    keeps("incremented", new KvResult.Incremented(-2, 3));
    KvResult found = new KvResult.Found(2, modRevision, VALUE);
    keeps("observed", new KvResult.Observed(258, 772, found));
    keeps("observed-absent", new KvResult.Observed(258, 772, new KvResult.Absent()));
    keeps("observed-other", new KvResult.Observed(258, 772, new KvResult.WrongKind()));
  }

  @Test
  void resultsOfManyKeepFormatOneByteForByte() {
    KvStats hash = new KvStats(2, 20, 2048);
    keeps(
        "page",
        new KvResult.Page(
            List.of(
                new Listed(RecordId.key(KEY), 1, Optional.of(VALUE)),
                new Listed(FIELD, 2, Optional.empty())),
            true,
            300,
            Optional.empty()));
    keeps(
        "page-of-scan",
        new KvResult.Page(
            List.of(
                new Listed(MEMBER, 3, Optional.empty()),
                new Listed(SCORED, 4, Optional.of(Bytes.utf8("87")))),
            false,
            0,
            Optional.of(PLACE)));
    keeps("page-too-large", new KvResult.PageTooLarge());
    keeps("totals", new KvResult.Totals(new KvStats(1, 10, 1024), hash));
    TableStats first = new TableStats(RecordKind.HASH_FIELD, HASH, hash);
    TableStats second =
        new TableStats(RecordKind.SORTED_SET_MEMBER, SORTED_SET, new KvStats(7, 0, 0));
    Ranged expiring = new Ranged(KEY, 1, 258, 300, Optional.of(VALUE));
    Ranged plain = new Ranged(PREFIX, 2, 259, 0, Optional.empty());
    keeps("ranged", new KvResult.Range(List.of(expiring, plain), Optional.of(PREFIX)));
    keeps("ranged-end", new KvResult.Range(List.of(), Optional.empty()));
    keeps("ranged-count", new KvResult.RangeCount(300, Optional.empty()));
    keeps("tables", new KvResult.Tables(List.of(first, second), true));
  }

  private void keeps(String name, KvResult result) {
    assertThat(KvResultCodec.encode(result)).as(name).isEqualTo(GOLDEN.get(name));
    assertThat(KvResultCodec.decode(GOLDEN.get(name))).isEqualTo(result);
  }

  @Test
  void resultsOfUnknownFormatTagOrFlagAreRefused() {
    DECODER.refuses(Bytes.of(2, 3));
    DECODER.refuses(Bytes.of(1, 0));
    DECODER.refuses(Bytes.of(1, 26));
    DECODER.refuses(Bytes.of(1, 19, 1, 3));
    DECODER.refuses(Bytes.of(1, 255));
    DECODER.refuses(Bytes.of(1, 7, 1, 2));
    DECODER.refuses(new ByteWriter().u8(1).u8(12).u8(2).u64(0).u8(0).u8(0).toBytes());
    DECODER.refuses(Bytes.of(1, 15, 2, 0));
  }

  @Test
  void resultsBeyondTheLimitsAreNeitherWrittenNorRead() {
    Listed listed = new Listed(RecordId.key(KEY), 1, Optional.empty());
    TableStats table = new TableStats(RecordKind.SET_MEMBER, SET, KvStats.ZERO);
    int tooMany = KvLimits.PAGE_RECORDS_MAX + 1;
    notWritten(new KvResult.Page(Collections.nCopies(tooMany, listed), true, 0, Optional.empty()));
    Ranged ranged = new Ranged(KEY, 1, 1, 0, Optional.empty());
    notWritten(new KvResult.Range(Collections.nCopies(tooMany, ranged), Optional.empty()));
    DECODER.refuses(new ByteWriter().u8(1).u8(17).u8(0).varint(1001).toBytes());
    notWritten(new KvResult.Tables(Collections.nCopies(tooMany, table), true));
    notWritten(new KvResult.Purged(KvLimits.PURGE_RECORDS_MAX + 1, false));
    notWritten(new KvResult.Purged(-1, false));
    notWritten(new KvResult.Stored(KvLimits.VERSION_MAX + 1));
    notWritten(
        new KvResult.Tables(List.of(new TableStats(RecordKind.KEY, SET, KvStats.ZERO)), true));
    DECODER.refuses(new ByteWriter().u8(1).u8(7).varint(10_001).u8(0).toBytes());
    DECODER.refuses(new ByteWriter().u8(1).u8(12).u8(1).u64(0).u8(0).varint(1001).toBytes());
    DECODER.refuses(
        new ByteWriter().u8(1).u8(12).u8(1).u64(0).u8(0).varint(Long.MAX_VALUE).toBytes());
    byte[] kind = GOLDEN.get("tables").toArray();
    for (int number : new int[] {0, 4, 255}) {
      kind[4] = (byte) number;
      DECODER.refuses(Bytes.wrap(kind));
    }
  }

  private void notWritten(KvResult result) {
    assertThatIllegalArgumentException().isThrownBy(() -> KvResultCodec.encode(result));
  }
}
