package io.raftwood.redis.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.fixtures.GoldenFile;
import io.raftwood.fixtures.TotalDecoder;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.raft.CorruptEntryException;
import io.raftwood.redis.Expiry;
import io.raftwood.redis.Expiry.Rule;
import io.raftwood.redis.ObjectRead;
import io.raftwood.redis.ObjectWrite;
import io.raftwood.redis.RedisLimits;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisRead.Trait;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.RedisWrite.ExpireWhen;
import io.raftwood.redis.RedisWrite.Pair;
import io.raftwood.redis.RedisWrite.SetReply;
import io.raftwood.redis.RedisWrite.When;
import io.raftwood.redis.SetOperation;
import io.raftwood.slot.SlotRange;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class RedisCodecTest {
  private static final TotalDecoder WRITES =
      new TotalDecoder(RedisWriteCodec::decode, CorruptEntryException.class);
  private static final TotalDecoder READS =
      new TotalDecoder(RedisReadCodec::decode, MalformedBytesException.class);
  private static final TotalDecoder REPLIES =
      new TotalDecoder(RedisReplyCodec::decode, MalformedBytesException.class);

  private static final GoldenFile GOLDEN = GoldenFile.read("redis-1.hex");
  private static final Bytes KEY = Bytes.utf8("k");
  private static final Bytes OTHER = Bytes.utf8("l");
  private static final Bytes VALUE = Bytes.utf8("v1");
  private static final Expiry AFTER = new Expiry(Rule.AFTER, 300);
  private static final Expiry AT = new Expiry(Rule.AT, -2);

  private final RedisValues values = new RedisValues(new SplittableRandom(7));

  @Test
  void allIsReadAsWrittenAndInNoOtherLength() {
    WRITES.reads(values::write, RedisWriteCodec::encode, values.random());
    READS.reads(values::read, RedisReadCodec::encode, values.random());
    REPLIES.reads(values::reply, RedisReplyCodec::encode, values.random());
  }

  @Test
  void commandsKeepFormatOneByteForByte() {
    keeps("set", new RedisWrite.Set(KEY, VALUE, AFTER, When.ABSENT, SetReply.OLD_VALUE));
    keeps(
        "set-kept",
        new RedisWrite.Set(KEY, Bytes.EMPTY, Expiry.KEPT, When.PRESENT, SetReply.NUMBER));
    keeps(
        "set-many",
        new RedisWrite.SetMany(List.of(new Pair(KEY, VALUE), new Pair(OTHER, VALUE)), true));
    keeps("get-and-delete", new RedisWrite.GetAndDelete(KEY));
    keeps("get-and-expire", new RedisWrite.GetAndExpire(KEY, Expiry.NEVER));
    keeps("append", new RedisWrite.Append(KEY, VALUE));
    keeps("set-range", new RedisWrite.SetRange(KEY, 300, VALUE));
    keeps("increment", new RedisWrite.Increment(KEY, -2));
    keeps("increment-decimal", new RedisWrite.IncrementDecimal(KEY, Bytes.utf8("0.5")));
    keeps("delete", new RedisWrite.Delete(List.of(KEY, OTHER)));
    keeps("expire", new RedisWrite.Expire(KEY, AT, ExpireWhen.SOME_SOONER));
    keeps("persist", new RedisWrite.Persist(KEY));
    keeps("rename", new RedisWrite.Rename(KEY, OTHER, true));
    keeps("copy", new RedisWrite.Copy(KEY, OTHER, false));
  }

  @Test
  void whatIsAboutObjectsKeepsItsFormToo() {
    keeps(
        "set-fields",
        new ObjectWrite.SetFields(
            KEY, List.of(new Pair(OTHER, VALUE)), ObjectWrite.FieldReply.STATUS));
    keeps("increment-field", new ObjectWrite.IncrementField(KEY, OTHER, -2));
    keeps(
        "increment-field-decimal",
        new ObjectWrite.IncrementFieldDecimal(KEY, OTHER, Bytes.utf8("0.5")));
    keeps(
        "remove-elements",
        new ObjectWrite.RemoveElements(ObjectType.SORTED_SET, KEY, List.of(OTHER, Bytes.EMPTY)));
    keeps("add-members", new ObjectWrite.AddMembers(KEY, List.of(OTHER)));
    keeps("pop-members", new ObjectWrite.PopMembers(KEY, 3, 7));
    keeps("move-member", new ObjectWrite.MoveMember(KEY, OTHER, VALUE));
    keeps("store-set", new ObjectWrite.StoreSet(KEY, SetOperation.DIFFERENCE, List.of(KEY, OTHER)));
    keeps("get-fields", new ObjectRead.GetFields(KEY, List.of(OTHER), true));
    keeps("field-length", new ObjectRead.FieldLength(KEY, OTHER));
    keeps("has-elements", new ObjectRead.HasElements(ObjectType.SET, KEY, List.of(OTHER), false));
    RedisRead.OfObjects count = new ObjectRead.CountElements(ObjectType.HASH, KEY);
    keeps("count-elements", count);
    keeps("if-short", new RedisRead.IfShort(count));
    keeps("list-elements", new ObjectRead.ListElements(ObjectType.HASH, KEY, ObjectRead.Part.BOTH));
    keeps(
        "choose-elements",
        new ObjectRead.ChooseElements(ObjectType.HASH, KEY, Optional.of(-2L), true, 7));
    keeps(
        "scan-elements", new ObjectRead.ScanElements(ObjectType.SET, KEY, 5, Bytes.utf8("*"), 10));
    keeps(
        "list-names",
        new ObjectRead.ListNames(
            new SlotRange(1, 1024), KEY, Optional.of(ObjectType.SORTED_SET), 1000));
    keeps("count-names", new ObjectRead.CountNames());
    keeps("pick-name", new ObjectRead.PickName(7));
    keeps("combine-sets", new ObjectRead.CombineSets(SetOperation.UNION, List.of(KEY, OTHER)));
    keeps("count-common", new ObjectRead.CountCommon(List.of(KEY), 3));
  }

  private static void keeps(String name, RedisWrite command) {
    assertThat(RedisWriteCodec.encode(command)).as(name).isEqualTo(GOLDEN.get(name));
    assertThat(RedisWriteCodec.decode(GOLDEN.get(name))).isEqualTo(command);
  }

  @Test
  void queriesAndRepliesKeepFormatOneByteForByte() {
    keeps("get", new RedisRead.Get(KEY));
    keeps("get-many", new RedisRead.GetMany(List.of(KEY, OTHER)));
    keeps("get-range", new RedisRead.GetRange(KEY, 0, -1));
    keeps("exists", new RedisRead.Exists(List.of(KEY)));
    keeps("inspect", new RedisRead.Inspect(KEY, Trait.IDLE_SECONDS));
    keeps("nil", RedisReply.NIL);
    keeps("number", new RedisReply.Number(-2));
    keeps("bulk", new RedisReply.Bulk(VALUE));
    keeps("status", RedisReply.OK);
    keeps("array", new RedisReply.Array(List.of(new RedisReply.Bulk(VALUE), RedisReply.NIL)));
    keeps("error", new RedisReply.Error("ERR", "no"));
    keeps("decimal", new RedisReply.Decimal(-0.5));
    keeps("no-array", RedisReply.NO_ARRAY);
    List<RedisReply> pair = List.of(new RedisReply.Bulk(VALUE), RedisReply.NIL);
    keeps("pairs", new RedisReply.Shaped(RedisReply.Shape.PAIRS, pair));
    keeps(
        "set-in-array",
        new RedisReply.Array(List.of(new RedisReply.Shaped(RedisReply.Shape.SET, pair))));
  }

  private static void keeps(String name, RedisRead query) {
    assertThat(RedisReadCodec.encode(query)).as(name).isEqualTo(GOLDEN.get(name));
    assertThat(RedisReadCodec.decode(GOLDEN.get(name))).isEqualTo(query);
  }

  private static void keeps(String name, RedisReply reply) {
    assertThat(RedisReplyCodec.encode(reply)).as(name).isEqualTo(GOLDEN.get(name));
    assertThat(RedisReplyCodec.decode(GOLDEN.get(name))).isEqualTo(reply);
  }

  /** Each level takes a part of the reader's stack. */
  @Test
  void arraysAreReadToABoundedDepth() {
    RedisReply reply = RedisReply.NIL;
    for (int depth = 0; depth < 100; depth++) {
      reply = new RedisReply.Array(List.of(reply));
    }
    assertThat(RedisReplyCodec.decode(RedisReplyCodec.encode(reply))).isEqualTo(reply);
    REPLIES.refuses(RedisReplyCodec.encode(new RedisReply.Array(List.of(reply))));
  }

  @Test
  void whatWouldStopEveryNodeIsNotWritten() {
    Bytes longKey = Bytes.wrap(new byte[KvLimits.KEY_BYTES_MAX + 1]);
    Bytes longValue = Bytes.wrap(new byte[KvLimits.FIRST_VALUE_BYTES_MAX + 1]);
    for (RedisWrite command :
        List.of(
            new RedisWrite.Persist(Bytes.EMPTY),
            new RedisWrite.Persist(longKey),
            new RedisWrite.Append(KEY, longValue),
            new RedisWrite.SetRange(KEY, KvLimits.FIRST_VALUE_BYTES_MAX, VALUE),
            new RedisWrite.SetRange(KEY, -1, VALUE),
            new RedisWrite.IncrementDecimal(KEY, KEY),
            new RedisWrite.SetMany(List.of(), false),
            new ObjectWrite.AddMembers(KEY, List.of()),
            new ObjectWrite.AddMembers(KEY, List.of(longValue)),
            new ObjectWrite.PopMembers(KEY, -2, 0),
            new ObjectWrite.SetFields(KEY, List.of(), ObjectWrite.FieldReply.NEW),
            new ObjectWrite.IncrementFieldDecimal(KEY, KEY, KEY),
            new RedisWrite.Delete(List.of()),
            new RedisWrite.Delete(Collections.nCopies(RedisLimits.KEYS_MAX + 1, KEY)))) {
      assertThatIllegalArgumentException().isThrownBy(() -> RedisWriteCodec.encode(command));
    }
  }

  @Test
  void aCommandTellsByItsBytesWhatItRemovesAndItsFirstKey() {
    for (int i = 0; i < 2_000; i++) {
      RedisWrite command = values.write();
      Bytes bytes = RedisWriteCodec.encode(command);
      boolean removes =
          command instanceof RedisWrite.Delete
              || command instanceof RedisWrite.GetAndDelete
              || command instanceof ObjectWrite.RemoveElements
              || command instanceof ObjectWrite.PopMembers;
      assertThat(RedisWriteCodec.removes(bytes)).isEqualTo(removes);
      RedisWriteCodec.firstKey(bytes)
          .ifPresent(key -> assertThat(key).isEqualTo(command.keys().get(0)));
    }
    assertThat(RedisWriteCodec.firstKey(GOLDEN.get("set"))).contains(KEY);
    assertThat(RedisWriteCodec.firstKey(GOLDEN.get("set").slice(0, 3))).isEmpty();
    assertThat(RedisWriteCodec.firstKey(Bytes.EMPTY)).isEmpty();
  }

  @Test
  void queriesOfManyKeysAreLong() {
    Bytes many = RedisReadCodec.encode(new RedisRead.Exists(Collections.nCopies(65, KEY)));
    assertThat(RedisReadCodec.isLong(many)).isTrue();
    assertThat(RedisReadCodec.isLong(many.slice(0, 2))).isFalse();
    assertThat(RedisReadCodec.isLong(GOLDEN.get("get-many"))).isFalse();
    assertThat(RedisReadCodec.isLong(GOLDEN.get("get"))).isFalse();
    assertThat(RedisReadCodec.isLong(GOLDEN.get("list-elements"))).isTrue();
    assertThat(RedisReadCodec.isLong(GOLDEN.get("count-elements"))).isFalse();
    assertThat(RedisReadCodec.isLong(GOLDEN.get("if-short"))).isFalse();
    assertThat(RedisReadCodec.isLong(GOLDEN.get("list-elements").slice(0, 4))).isFalse();
  }
}
