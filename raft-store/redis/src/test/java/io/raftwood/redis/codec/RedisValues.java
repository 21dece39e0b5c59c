package io.raftwood.redis.codec;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.redis.Expiry;
import io.raftwood.redis.Expiry.Rule;
import io.raftwood.redis.ObjectRead;
import io.raftwood.redis.ObjectWrite;
import io.raftwood.redis.ObjectWrite.FieldReply;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisRead.Trait;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisReply.Shape;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.RedisWrite.ExpireWhen;
import io.raftwood.redis.RedisWrite.Pair;
import io.raftwood.redis.RedisWrite.SetReply;
import io.raftwood.redis.RedisWrite.When;
import io.raftwood.redis.SetOperation;
import io.raftwood.slot.SlotRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/** Random commands, queries and replies, the same in each run. */
record RedisValues(SplittableRandom random) {
  private static final ObjectType[] WITH_RECORDS = {
    ObjectType.HASH, ObjectType.SET, ObjectType.SORTED_SET
  };

  private <T> T one(T[] values) {
    return values[random.nextInt(values.length)];
  }

  private Bytes bytes(int least) {
    byte[] bytes = new byte[least + random.nextInt(4)];
    random.nextBytes(bytes);
    return Bytes.wrap(bytes);
  }

  private Bytes key() {
    return bytes(1);
  }

  private <T> List<T> several(Supplier<T> next) {
    List<T> values = new ArrayList<>();
    for (int count = 1 + random.nextInt(3); count > 0; count--) {
      values.add(next.get());
    }
    return values;
  }

  private Expiry expiry() {
    Rule rule = one(Rule.values());
    return new Expiry(rule, rule.isTimed() ? random.nextLong() >> 2 : 0);
  }

  RedisWrite write() {
    return random.nextInt(3) == 0 ? ofObject() : random.nextBoolean() ? ofValue() : ofKey();
  }

  private RedisWrite ofObject() {
    return switch (random.nextInt(8)) {
      case 0 ->
          new ObjectWrite.SetFields(
              key(), several(() -> new Pair(bytes(0), bytes(0))), one(FieldReply.values()));
      case 1 -> new ObjectWrite.IncrementField(key(), bytes(0), random.nextLong());
      case 2 -> new ObjectWrite.IncrementFieldDecimal(key(), bytes(0), Bytes.utf8("-1e3"));
      case 3 -> new ObjectWrite.RemoveElements(one(WITH_RECORDS), key(), several(() -> bytes(0)));
      case 4 -> new ObjectWrite.AddMembers(key(), several(() -> bytes(0)));
      case 5 -> new ObjectWrite.PopMembers(key(), random.nextInt(5) - 1, random.nextLong());
      case 6 -> new ObjectWrite.MoveMember(key(), key(), bytes(0));
      default -> new ObjectWrite.StoreSet(key(), one(SetOperation.values()), several(this::key));
    };
  }

  private RedisWrite ofValue() {
    return switch (random.nextInt(6)) {
      case 0 ->
          new RedisWrite.Set(key(), bytes(0), expiry(), one(When.values()), one(SetReply.values()));
      case 1 ->
          new RedisWrite.SetMany(several(() -> new Pair(key(), bytes(0))), random.nextBoolean());
      case 2 -> new RedisWrite.Append(key(), bytes(0));
      case 3 -> new RedisWrite.SetRange(key(), random.nextInt(1000), bytes(0));
      case 4 -> new RedisWrite.Increment(key(), random.nextLong());
      default -> new RedisWrite.IncrementDecimal(key(), Bytes.utf8(random.nextInt(99) + ".5"));
    };
  }

  private RedisWrite ofKey() {
    return switch (random.nextInt(7)) {
      case 0 -> new RedisWrite.GetAndDelete(key());
      case 1 -> new RedisWrite.GetAndExpire(key(), expiry());
      case 2 -> new RedisWrite.Delete(several(this::key));
      case 3 -> new RedisWrite.Expire(key(), expiry(), one(ExpireWhen.values()));
      case 4 -> new RedisWrite.Persist(key());
      case 5 -> new RedisWrite.Rename(key(), key(), random.nextBoolean());
      default -> new RedisWrite.Copy(key(), key(), random.nextBoolean());
    };
  }

  private RedisRead.OfObjects readOfObject() {
    ObjectType type = one(WITH_RECORDS);
    return switch (random.nextInt(8)) {
      case 0 -> new ObjectRead.GetFields(key(), several(() -> bytes(0)), random.nextBoolean());
      case 1 ->
          new ObjectRead.HasElements(type, key(), several(() -> bytes(0)), random.nextBoolean());
      case 2 -> new ObjectRead.CountElements(type, key());
      case 3 -> new ObjectRead.FieldLength(key(), bytes(0));
      case 4 -> new ObjectRead.ListElements(type, key(), one(ObjectRead.Part.values()));
      case 5 ->
          new ObjectRead.ChooseElements(
              type,
              key(),
              random.nextBoolean() ? Optional.empty() : Optional.of(random.nextLong()),
              random.nextBoolean(),
              random.nextLong());
      case 6 ->
          new ObjectRead.ScanElements(
              type, key(), random.nextLong() >>> 16, bytes(0), 1 + random.nextInt(99));
      default -> readOfObjects(type);
    };
  }

  private RedisRead.OfObjects readOfObjects(ObjectType type) {
    return switch (random.nextInt(4)) {
      case 0 -> new ObjectRead.CombineSets(one(SetOperation.values()), several(this::key));
      case 1 -> new ObjectRead.CountCommon(several(this::key), random.nextInt(9));
      case 2 -> new ObjectRead.CountNames();
      default ->
          new ObjectRead.ListNames(
              new SlotRange(random.nextInt(9), 1024),
              bytes(0),
              random.nextBoolean() ? Optional.empty() : Optional.of(type),
              1 + random.nextInt(1000));
    };
  }

  RedisRead read() {
    if (random.nextInt(3) == 0) {
      RedisRead.OfObjects read = readOfObject();
      return random.nextBoolean() ? read : new RedisRead.IfShort(read);
    }
    return switch (random.nextInt(5)) {
      case 0 -> new RedisRead.Get(key());
      case 1 -> new RedisRead.GetMany(several(this::key));
      case 2 -> new RedisRead.GetRange(key(), random.nextLong(), random.nextLong());
      case 3 -> new RedisRead.Exists(several(this::key));
      default -> new RedisRead.Inspect(key(), one(Trait.values()));
    };
  }

  RedisReply reply() {
    return reply(3);
  }

  private RedisReply reply(int depth) {
    if (depth == 0 || random.nextInt(3) > 0) {
      return single();
    }
    Shape shape = one(Shape.values());
    List<RedisReply> parts = several(() -> reply(depth - 1));
    if (random.nextBoolean()) {
      return new RedisReply.Array(parts);
    }
    return new RedisReply.Shaped(
        shape, shape == Shape.SET ? parts : parts.subList(0, parts.size() / 2 * 2));
  }

  private RedisReply single() {
    return switch (random.nextInt(7)) {
      case 0 -> RedisReply.NIL;
      case 1 -> new RedisReply.Number(random.nextLong());
      case 2 -> new RedisReply.Bulk(bytes(0));
      case 3 -> RedisReply.OK;
      case 4 -> RedisReply.NO_ARRAY;
      case 5 -> new RedisReply.Decimal(random.nextInt() / 8.0);
      default -> RedisReply.Error.of("n" + random.nextInt(9));
    };
  }
}
