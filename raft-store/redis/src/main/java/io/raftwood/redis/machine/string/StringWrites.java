package io.raftwood.redis.machine.string;

import static io.raftwood.redis.Expiry.OVER;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.DecimalText;
import io.raftwood.bytes.StrictNumbers;
import io.raftwood.change.EventName;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.object.FoundKey;
import io.raftwood.kv.object.StoredKey;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.redis.Expiry;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisNumbers;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.machine.command.StoredName;
import io.raftwood.redis.machine.command.StoredNames;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.OptionalLong;

/** The cases of {@link RedisWrite} that change strings: {@code SET} and the like. */
public abstract class StringWrites implements RedisWrite.Handler<RedisReply> {
  protected static final RedisReply NO = new RedisReply.Number(0);
  protected static final RedisReply YES = new RedisReply.Number(1);
  private static final Bytes ZERO = Bytes.utf8("0");

  private final ApplyContext context;

  protected StringWrites(ApplyContext context) {
    this.context = context;
  }

  public final ApplyContext context() {
    return context;
  }

  /** The key for a command about its value; refuses an object. */
  private StoredKey key(Bytes name) {
    return new StoredNames(context).key(name);
  }

  protected final StoredName name(Bytes name) {
    return new StoredName(context, name);
  }

  protected final boolean exists(Bytes name) {
    return StoredName.withoutValue(context, name).exists();
  }

  @Override
  public RedisReply set(RedisWrite.Set command) {
    StoredName name = name(command.key());
    if (name.isObject() && command.repliesWithValue()) {
      return RedisErrors.WRONG_TYPE;
    }
    boolean wanted = isWanted(command.when(), name.exists());
    if (wanted) {
      set(name, command.value(), command.expiry());
    }
    return switch (command.reply()) {
      case STATUS -> wanted ? RedisReply.OK : RedisReply.NIL;
      case NUMBER -> wanted ? YES : NO;
      case OLD_VALUE -> value(name.key());
    };
  }

  private void set(StoredName name, Bytes value, Expiry rule) {
    long expiry = expiryMillis(rule, name.expiryMillis());
    if (expiry == OVER) {
      name.remove();
    } else {
      name.key().write(value, expiry);
    }
    name.key().report(EventName.SET);
    if (expiry != 0 && rule.rule() != Expiry.Rule.KEPT) {
      name.key().report(EventName.EXPIRE);
    }
    if (expiry == OVER) {
      name.key().report(EventName.EXPIRED);
    }
  }

  private static boolean isWanted(RedisWrite.When when, boolean exists) {
    return switch (when) {
      case ALWAYS -> true;
      case ABSENT -> !exists;
      case PRESENT -> exists;
    };
  }

  @Override
  public RedisReply setMany(RedisWrite.SetMany command) {
    if (command.ifNoneExists() && command.keys().stream().anyMatch(this::exists)) {
      return NO;
    }
    command
        .pairs()
        .forEach(pair ->
            StoredKey.withoutValue(context, pair.key()).write(pair.value(), 0, EventName.SET));
    return command.ifNoneExists() ? YES : RedisReply.OK;
  }

  @Override
  public RedisReply getAndDelete(RedisWrite.GetAndDelete command) {
    StoredKey key = key(command.key());
    delete(key);
    return value(key);
  }

  private static void delete(StoredKey key) {
    if (key.found().isPresent()) {
      key.remove();
      key.report(EventName.DEL);
    }
  }

  @Override
  public RedisReply getAndExpire(RedisWrite.GetAndExpire command) {
    StoredKey key = key(command.key());
    Optional<FoundKey> found = key.found();
    if (found.isPresent()) {
      long expiry = expiryMillis(command.expiry(), found.get().expiryMillis());
      if (expiry == OVER) {
        delete(key);
      } else if (expiry != found.get().expiryMillis()) {
        key.write(found.get().value(), expiry, expiry == 0 ? EventName.PERSIST : EventName.EXPIRE);
      } else if (expiry != 0 && command.expiry().rule() != Expiry.Rule.KEPT) {
        key.report(EventName.EXPIRE);
      }
    }
    return value(key);
  }

  @Override
  public RedisReply append(RedisWrite.Append command) {
    StoredKey key = new StoredNames(context).keyInPlace(command.key());
    long length = (long) length(key) + command.tail().length();
    if (length > KvLimits.FIRST_VALUE_BYTES_MAX) {
      return RedisErrors.TOO_LONG;
    }
    return overwrite(key, length(key), command.tail(), EventName.APPEND);
  }

  @Override
  public RedisReply setRange(RedisWrite.SetRange command) {
    StoredKey key = new StoredNames(context).keyInPlace(command.key());
    if (command.part().isEmpty()) {
      return new RedisReply.Number(length(key));
    }
    return overwrite(key, command.offset(), command.part(), EventName.SETRANGE);
  }

  private static RedisReply overwrite(StoredKey key, int offset, Bytes part, EventName event) {
    int length = key.overwrite(offset, part);
    key.report(event);
    return new RedisReply.Number(length);
  }

  @Override
  public RedisReply increment(RedisWrite.Increment command) {
    StoredKey key = key(command.key());
    OptionalLong number = RedisNumbers.whole(number(key));
    if (number.isEmpty()) {
      return RedisErrors.NOT_AN_INTEGER;
    }
    long sum = number.getAsLong() + command.delta();
    if (command.delta() < 0 ? sum > number.getAsLong() : sum < number.getAsLong()) {
      return RedisErrors.OVERFLOW;
    }
    key.replace(DecimalText.format(sum), EventName.INCRBY);
    return new RedisReply.Number(sum);
  }

  @Override
  public RedisReply incrementDecimal(RedisWrite.IncrementDecimal command) {
    StoredKey key = key(command.key());
    Optional<BigDecimal> number = StrictNumbers.decimal(number(key));
    if (number.isEmpty()) {
      return RedisErrors.NOT_A_NUMBER;
    }
    BigDecimal sum = number.get().add(StrictNumbers.decimal(command.delta()).orElseThrow());
    if (!StrictNumbers.inRange(sum)) {
      return RedisErrors.INFINITE;
    }
    Bytes text = StrictNumbers.format(sum);
    key.replace(text, EventName.INCRBYFLOAT);
    return new RedisReply.Bulk(text);
  }

  /** The text to parse as a number; an absent key counts as 0. */
  private static Bytes number(StoredKey key) {
    if (key.found().isEmpty()) {
      return ZERO;
    }
    FoundKey found = key.found().get();
    return found.length() > StrictNumbers.TEXT_BYTES_MAX ? Bytes.EMPTY : found.value();
  }

  protected final long expiryMillis(Expiry expiry, long present) {
    return expiry.resolve(context.clockMillis(), present);
  }

  private static RedisReply value(StoredKey key) {
    return key.found()
        .<RedisReply>map(found -> new RedisReply.Bulk(found.value()))
        .orElse(RedisReply.NIL);
  }

  private static int length(StoredKey key) {
    return key.found().map(FoundKey::length).orElse(0);
  }
}
