package io.raftwood.redis.machine.hash;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.DecimalText;
import io.raftwood.bytes.StrictNumbers;
import io.raftwood.change.EventName;
import io.raftwood.kv.object.FoundObject;
import io.raftwood.kv.object.StoredObject;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.redis.ObjectWrite;
import io.raftwood.redis.ObjectWrite.FieldReply;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisNumbers;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisWrite.Pair;
import io.raftwood.redis.machine.command.StoredNames;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The cases of {@link ObjectWrite} that set fields: {@code HSET} and the like. */
public abstract class HashWrites implements ObjectWrite.Handler<RedisReply> {
  private static final FoundObject.Field ZERO = new FoundObject.Field(Bytes.utf8("0"), 0);

  private final StoredNames names;

  protected HashWrites(StoredNames names) {
    this.names = names;
  }

  protected final StoredNames names() {
    return names;
  }

  @Override
  public RedisReply setFields(ObjectWrite.SetFields command) {
    StoredObject hash = names.object(command.key(), ObjectType.HASH);
    boolean onlyNew = command.reply() == FieldReply.IF_ABSENT;
    if (onlyNew && hash.found().filter(found -> hasAny(found, command.fields())).isPresent()) {
      return new RedisReply.Number(0);
    }
    if (hash.found().isEmpty()) {
      hash.begin(ObjectType.HASH);
    }
    long added = 0;
    for (Pair field : command.fields()) {
      added += hash.put(field.key(), field.value()) ? 1 : 0;
    }
    hash.save(EventName.HSET);
    return command.reply() == FieldReply.STATUS ? RedisReply.OK : new RedisReply.Number(added);
  }

  private static boolean hasAny(FoundObject hash, List<Pair> fields) {
    return fields.stream().anyMatch(field -> hash.has(field.key()));
  }

  @Override
  public RedisReply incrementField(ObjectWrite.IncrementField command) {
    StoredObject hash = names.object(command.key(), ObjectType.HASH);
    FoundObject.Field old = counter(hash, command.field());
    OptionalLong number = RedisNumbers.whole(old.value());
    if (number.isEmpty()) {
      return RedisReply.Error.of("hash value is not an integer");
    }
    long sum = number.getAsLong() + command.delta();
    if (command.delta() < 0 ? sum > number.getAsLong() : sum < number.getAsLong()) {
      return RedisErrors.OVERFLOW;
    }
    putField(hash, command.field(), DecimalText.format(sum), old.expiryMillis(), EventName.HINCRBY);
    return new RedisReply.Number(sum);
  }

  @Override
  public RedisReply incrementFieldDecimal(ObjectWrite.IncrementFieldDecimal command) {
    StoredObject hash = names.object(command.key(), ObjectType.HASH);
    FoundObject.Field old = counter(hash, command.field());
    Optional<BigDecimal> number = StrictNumbers.decimal(old.value());
    if (number.isEmpty()) {
      return RedisReply.Error.of("hash value is not a float");
    }
    BigDecimal sum = number.get().add(StrictNumbers.decimal(command.delta()).orElseThrow());
    if (!StrictNumbers.inRange(sum)) {
      return RedisErrors.INFINITE;
    }
    Bytes text = StrictNumbers.format(sum);
    putField(hash, command.field(), text, old.expiryMillis(), EventName.HINCRBYFLOAT);
    return new RedisReply.Bulk(text);
  }

  /** The field to increment; an absent one counts as 0. */
  private static FoundObject.Field counter(StoredObject hash, Bytes field) {
    return hash.found().flatMap(found -> found.field(field)).orElse(ZERO);
  }

  private static void putField(
      StoredObject hash, Bytes field, Bytes value, long expiryMillis, EventName event) {
    if (hash.found().isEmpty()) {
      hash.begin(ObjectType.HASH);
    }
    hash.put(field, value, expiryMillis);
    hash.save(event);
  }
}
