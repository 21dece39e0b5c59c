package io.raftwood.kv;

import static io.raftwood.kv.KvSamples.FIELD;
import static io.raftwood.kv.KvSamples.GOLDEN;
import static io.raftwood.kv.KvSamples.HASH;
import static io.raftwood.kv.KvSamples.KEY;
import static io.raftwood.kv.KvSamples.LONG_TABLE;
import static io.raftwood.kv.KvSamples.MEMBER;
import static io.raftwood.kv.KvSamples.SCORED;
import static io.raftwood.kv.KvSamples.TABLE_KINDS;
import static io.raftwood.kv.KvSamples.VALUE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.TotalDecoder;
import io.raftwood.kv.KvCommand.ScoreChange;
import io.raftwood.raft.CorruptEntryException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KvCommandCodecTest {
  private static final TotalDecoder DECODER =
      new TotalDecoder(KvCommandCodec::decode, CorruptEntryException.class);

  private final KvValues values = KvSamples.values();

  @Test
  void commandsAreReadAsWrittenAndInNoOtherLength() {
    DECODER.reads(values::command, KvCommandCodec::encode, values.random());
  }

  @Test
  void commandsThatOnlyRemoveAreToldByTheirTag() {
    for (int i = 0; i < 2_000; i++) {
      KvCommand command = values.command();
      assertThat(KvCommandCodec.removes(KvCommandCodec.encode(command)))
          .as("%s", command)
          .isEqualTo(
              command instanceof KvCommand.Delete
                  || command instanceof KvCommand.DeleteRange
                  || command instanceof KvCommand.PurgeExpired);
    }
    assertThat(KvCommandCodec.removes(Bytes.EMPTY)).isFalse();
    assertThat(KvCommandCodec.removes(Bytes.of(9, 2))).isFalse();
    assertThat(KvCommandCodec.removes(Bytes.of(1, 0xf2))).isFalse();
  }

  @Test
  void theRecordThatAValueIsWrittenToIsToldWithoutReadingAll() {
    for (int i = 0; i < 2_000; i++) {
      KvCommand command = values.command();
      Optional<RecordId> written =
          command instanceof KvCommand.Put put ? Optional.of(put.id()) : Optional.empty();
      assertThat(KvCommandCodec.written(KvCommandCodec.encode(command))).isEqualTo(written);
    }
    Bytes put = GOLDEN.get("put");
    for (int length = 0; length < put.length() - VALUE.length() - 1; length++) {
      assertThat(KvCommandCodec.written(put.slice(0, length))).as("%d bytes", length).isEmpty();
    }
    assertThat(KvCommandCodec.written(Bytes.of(2).concat(put.slice(1)))).isEmpty();
    assertThat(KvCommandCodec.written(Bytes.of(1, 0xf1).concat(put.slice(2)))).isEmpty();
  }

  @Test
  void commandsKeepFormatOneByteForByte() {
    keeps("put", new KvCommand.Put(RecordId.key(KEY), VALUE, 300, 7));
    keeps("delete", new KvCommand.Delete(RecordId.key(Bytes.of(0, 0xff)), 0));
    keeps("purge", new KvCommand.PurgeExpired(1000));
    keeps("move", new KvCommand.MoveRecords(1000));
    keeps("field-put", new KvCommand.Put(FIELD, VALUE, 300, 7));
    keeps("field-delete", new KvCommand.Delete(FIELD, 9));
    keeps("field-increment", new KvCommand.Increment(FIELD, -2, 300, 7));
    keeps("member-put", new KvCommand.Put(MEMBER, Bytes.EMPTY, 300, 7));
    keeps("member-delete", new KvCommand.Delete(MEMBER, 9));
    keeps("score-set", new KvCommand.SetScore(SCORED, ScoreChange.SET, -2, 300, 7));
    keeps("score-add", new KvCommand.SetScore(SCORED, ScoreChange.ADD, 5, 0, 0));
    keeps("score-subtract", new KvCommand.SetScore(SCORED, ScoreChange.SUBTRACT, 5, 0, 0));
    keeps("scored-delete", new KvCommand.Delete(SCORED, 9));
  }

  @Test
  void whatThePlainFormsCannotSayWaitsForLevelSix() {
    Map<String, KvCommand> extended =
        Map.of(
            "put-empty", new KvCommand.Put(RecordId.key(KEY), Bytes.EMPTY, 300, 7),
            "field-put-keep", new KvCommand.Put(FIELD, VALUE, Ttl.KEEP, 7),
            "field-increment-keep", new KvCommand.Increment(FIELD, -2, Ttl.KEEP, 7),
            "member-put-exact", new KvCommand.Put(MEMBER, Bytes.EMPTY, Ttl.after(1 << 22), 7),
            "score-add-keep", new KvCommand.SetScore(SCORED, ScoreChange.ADD, 5, Ttl.KEEP, 0));
    extended.forEach(this::keeps);
    notWritten(new KvCommand.Put(FIELD, VALUE, Ttl.after(Ttl.EXACT_SECONDS_MAX + 1), 0));
    notWritten(new KvCommand.Put(FIELD, Bytes.EMPTY, Ttl.KEEP, 0));
  }

  @Test
  void expiriesAndRangeDeletionsWaitForLevelTen() {
    Map<String, KvCommand> verbs =
        Map.of(
            "expire", new KvCommand.Expire(RecordId.key(KEY), 300, true, 7),
            "scored-persist", new KvCommand.Expire(SCORED, 0, false, 0),
            "delete-range-keys",
                new KvCommand.DeleteRange(Bytes.EMPTY, NameRange.prefix(KEY), 1000, false),
            "delete-range-table", new KvCommand.DeleteRange(HASH, NameRange.ALL, 10, true));
    verbs.forEach(this::keeps);
    assertThat(verbs.keySet()).allMatch(name -> KvCommandCodec.level(GOLDEN.get(name)) == 10);
    assertThat(verbs.keySet()).noneMatch(name -> KvCommandCodec.grows(GOLDEN.get(name)));
    assertThat(KvCommandCodec.level(GOLDEN.get("field-put-keep"))).isOne();
    notWritten(new KvCommand.Expire(FIELD, Ttl.EXACT_SECONDS_MAX + 1, false, 0));
    notWritten(new KvCommand.DeleteRange(HASH, NameRange.ALL, 0, false));
    notWritten(
        new KvCommand.DeleteRange(HASH, NameRange.ALL, KvLimits.PAGE_RECORDS_MAX + 1, false));
    notWritten(new KvCommand.DeleteRange(LONG_TABLE, NameRange.ALL, 1, false));
  }

  private void keeps(String name, KvCommand command) {
    assertThat(KvCommandCodec.encode(command)).as(name).isEqualTo(GOLDEN.get(name));
    assertThat(KvCommandCodec.decode(GOLDEN.get(name))).isEqualTo(command);
  }

  @Test
  void commandsOfUnknownFormatOrTagAreRefused() {
    Bytes put = GOLDEN.get("put");
    DECODER.refuses(Bytes.of(2).concat(put.slice(1)));
    List<Integer> known =
        List.of(1, 2, 3, 4, 5, 6, 9, 17, 18, 19, 21, 25, 27, 33, 34, 37, 41, 49, 50, 53, 57);
    for (int tag = 0; tag < 256; tag++) {
      if (!known.contains(tag)) {
        DECODER.refuses(Bytes.of(1, tag).concat(put.slice(2)));
        DECODER.refuses(Bytes.of(1, tag).concat(GOLDEN.get("field-increment").slice(2)));
      }
    }
  }

  @Test
  void commandsAtTheLimitsAreReadAsWritten() {
    Bytes key = Bytes.wrap(new byte[KvLimits.KEY_BYTES_MAX]);
    Bytes value = Bytes.wrap(new byte[KvLimits.VALUE_BYTES_MAX]);
    KvCommand put =
        new KvCommand.Put(RecordId.key(key), value, Long.MAX_VALUE, KvLimits.VERSION_MAX);
    assertThat(KvCommandCodec.decode(KvCommandCodec.encode(put))).isEqualTo(put);
  }

  @Test
  void commandsBeyondTheLimitsAreNeitherWrittenNorRead() {
    Bytes longKey = Bytes.wrap(new byte[KvLimits.KEY_BYTES_MAX + 1]);
    Bytes longValue = Bytes.wrap(new byte[KvLimits.VALUE_BYTES_MAX + 1]);
    notWritten(new KvCommand.Put(RecordId.key(Bytes.EMPTY), VALUE, 0, 0));
    notWritten(new KvCommand.Put(RecordId.key(longKey), VALUE, 0, 0));
    notWritten(new KvCommand.Put(RecordId.key(KEY), longValue, 0, 0));
    notWritten(new KvCommand.Put(RecordId.key(KEY), VALUE, -1, 0));
    notWritten(new KvCommand.Put(RecordId.key(KEY), VALUE, 0, -1));
    notWritten(new KvCommand.Put(RecordId.key(KEY), VALUE, 0, KvLimits.VERSION_MAX + 1));
    notWritten(new KvCommand.Delete(RecordId.key(Bytes.EMPTY), 0));
    notWritten(new KvCommand.Delete(RecordId.key(longKey), 0));
    notWritten(new KvCommand.PurgeExpired(0));
    notWritten(new KvCommand.MoveRecords(0));
    notWritten(new KvCommand.MoveRecords(KvLimits.MOVED_RECORDS_MAX + 1));
    notWritten(new KvCommand.PurgeExpired(KvLimits.PURGE_RECORDS_MAX + 1));
    DECODER.refuses(put(0, Bytes.EMPTY, VALUE));
    DECODER.refuses(put(0, longKey, VALUE));
    DECODER.refuses(put(0, KEY, Bytes.EMPTY));
    DECODER.refuses(put(0, KEY, longValue));
    DECODER.refuses(put(-1, KEY, VALUE));
    DECODER.refuses(Bytes.of(1, 3, 0));
    DECODER.refuses(new ByteWriter().u8(1).u8(3).varint(10_001).toBytes());
  }

  @Test
  void commandsOnTablesBeyondTheLimitsAreNeitherWrittenNorRead() {
    for (Bytes table : List.of(Bytes.EMPTY, LONG_TABLE, Bytes.of('a', 0), Bytes.of(0, 'a'))) {
      notWritten(new KvCommand.Put(RecordId.field(table, KEY), VALUE, 0, 0));
      notWritten(new KvCommand.Put(RecordId.member(table, KEY), Bytes.EMPTY, 0, 0));
      notWritten(new KvCommand.Increment(RecordId.field(table, KEY), 1, 0, 0));
      notWritten(setScore(RecordId.scored(table, KEY)));
      for (RecordKind kind : TABLE_KINDS) {
        notWritten(new KvCommand.Delete(new RecordId(kind, table, KEY), 0));
        DECODER.refuses(delete(kind, table, KEY));
      }
    }
  }

  @Test
  void commandsOfNamesBeyondTheLimitOfTheirKindAreNeitherWrittenNorRead() {
    for (RecordKind kind : TABLE_KINDS) {
      int most = KvLimits.nameBytesMax(kind);
      Bytes longest = Bytes.wrap(new byte[most]);
      KvCommand delete = new KvCommand.Delete(new RecordId(kind, HASH, longest), 0);
      assertThat(KvCommandCodec.decode(KvCommandCodec.encode(delete))).isEqualTo(delete);
      for (Bytes name : List.of(Bytes.EMPTY, Bytes.wrap(new byte[most + 1]))) {
        notWritten(new KvCommand.Delete(new RecordId(kind, HASH, name), 0));
        DECODER.refuses(delete(kind, HASH, name));
      }
    }
    assertThat(KvLimits.nameBytesMax(RecordKind.HASH_FIELD)).isEqualTo(KvLimits.KEY_BYTES_MAX);
    assertThat(KvLimits.nameBytesMax(RecordKind.SET_MEMBER)).isEqualTo(KvLimits.MEMBER_BYTES_MAX);
  }

  @Test
  void commandsThatTheirKindDoesNotKnowAreNotWritten() {
    notWritten(new KvCommand.Put(MEMBER, VALUE, 0, 0));
    notWritten(new KvCommand.Put(SCORED, VALUE, 0, 0));
    notWritten(new KvCommand.Put(SCORED, Bytes.EMPTY, 0, 0));
    notWritten(new KvCommand.Put(FIELD, Bytes.EMPTY, 0, 0));
    notWritten(new KvCommand.Put(new RecordId(RecordKind.KEY, HASH, KEY), VALUE, 0, 0));
    for (RecordId id : List.of(RecordId.key(KEY), FIELD, MEMBER)) {
      notWritten(setScore(id));
    }
    for (RecordId id : List.of(RecordId.key(KEY), MEMBER, SCORED)) {
      notWritten(new KvCommand.Increment(id, 1, 0, 0));
    }
  }

  @Test
  void commandsWithAConditionOrChangeOutOfBoundsAreNeitherWrittenNorRead() {
    notWritten(new KvCommand.SetScore(SCORED, ScoreChange.SET, 1, -1, 0));
    notWritten(new KvCommand.SetScore(SCORED, ScoreChange.SET, 1, 0, -1));
    notWritten(new KvCommand.Increment(FIELD, 1, -1, 0));
    notWritten(new KvCommand.Increment(FIELD, 1, 0, KvLimits.VERSION_MAX + 1));
    notWritten(new KvCommand.Delete(FIELD, KvLimits.VERSION_MAX + 1));
    byte[] change = GOLDEN.get("score-add").toArray();
    change[7] = 3;
    DECODER.refuses(Bytes.wrap(change));
  }

  private KvCommand setScore(RecordId id) {
    return new KvCommand.SetScore(id, ScoreChange.SET, 1, 0, 0);
  }

  private Bytes delete(RecordKind kind, Bytes table, Bytes name) {
    int tag = 16 * kind.number() + 2;
    return new ByteWriter().u8(1).u8(tag).u32(0).sized(table).sized(name).toBytes();
  }

  private void notWritten(KvCommand command) {
    assertThatIllegalArgumentException().isThrownBy(() -> KvCommandCodec.encode(command));
  }

  private Bytes put(long ttl, Bytes key, Bytes value) {
    return new ByteWriter().u8(1).u8(1).u32(0).varint(ttl).sized(key).sized(value).toBytes();
  }
}
