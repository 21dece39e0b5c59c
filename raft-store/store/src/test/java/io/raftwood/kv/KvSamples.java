package io.raftwood.kv;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.GoldenFile;
import io.raftwood.slot.SlotRange;
import java.util.List;

/** What the tests of the three codecs of records share: names and values. */
final class KvSamples {
  static final Bytes KEY = Bytes.utf8("k");
  static final Bytes VALUE = Bytes.utf8("v1");
  static final Bytes HASH = Bytes.utf8("h1");
  static final Bytes SET = Bytes.utf8("s1");
  static final Bytes SORTED_SET = Bytes.utf8("z1");
  static final RecordId FIELD = RecordId.field(HASH, Bytes.utf8("f"));
  static final RecordId MEMBER = RecordId.member(SET, Bytes.of(0, 0xff));
  static final RecordId SCORED = RecordId.scored(SORTED_SET, Bytes.utf8("m"));
  static final List<RecordKind> TABLE_KINDS =
      List.of(RecordKind.HASH_FIELD, RecordKind.SET_MEMBER, RecordKind.SORTED_SET_MEMBER);
  static final SlotRange SLOTS = new SlotRange(16, 1024);
  static final Bytes PREFIX = Bytes.utf8("p");
  static final Bytes PLACE = Bytes.of(2, 0xff);
  static final Bytes LONG_TABLE = Bytes.utf8("t".repeat(65));

  /** Each codec's first format, byte for byte. */
  static final GoldenFile GOLDEN = GoldenFile.read("kv-1.hex");

  private static final long SEED = 99;

  private KvSamples() {}

  /** Values that are the same in each run. */
  static KvValues values() {
    return new KvValues(SEED);
  }
}
