package io.raftwood.redis.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.Expiry;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisWrite;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** What the commands mean, on a plain map. Whoever uses it sets the time. */
final class PlainRedis implements RedisWrite.Handler<RedisReply>, RedisRead.Handler<RedisReply> {
  /** A key's content; {@code expiry} 0 = never. */
  record Entry(Bytes value, long expiry, long version) {}

  final TreeMap<Bytes, Entry> entries = new TreeMap<>();
  long now;

  Optional<Entry> live(Bytes key) {
    return Optional.ofNullable(entries.get(key))
        .filter(entry -> entry.expiry() == 0 || entry.expiry() > now);
  }

  private boolean has(Bytes key) {
    return live(key).isPresent();
  }

  private Bytes text(Bytes key) {
    return live(key).map(Entry::value).orElse(Bytes.EMPTY);
  }

  private static RedisReply number(long number) {
    return new RedisReply.Number(number);
  }

  private static RedisReply number(boolean done) {
    return number(done ? 1 : 0);
  }

  private void put(Bytes key, Bytes value, long expiry) {
    long version = live(key).map(Entry::version).orElse(0L) + 1;
    if (expiry != 0 && expiry <= now) {
      entries.remove(key);
    } else {
      entries.put(key, new Entry(value, expiry, version));
    }
  }

  private void put(Bytes key, Bytes value, Expiry expiry) {
    put(key, value, expiry(key, expiry));
  }

  private long expiry(Bytes key, Expiry expiry) {
    return switch (expiry.rule()) {
      case NEVER -> 0;
      case KEPT -> live(key).map(Entry::expiry).orElse(0L);
      case AFTER -> Math.max(1, now + expiry.millis());
      case AT -> Math.max(1, expiry.millis());
    };
  }

  @Override
  public RedisReply set(RedisWrite.Set command) {
    RedisReply old = get(new RedisRead.Get(command.key()));
    boolean done =
        command.when() == RedisWrite.When.ALWAYS
            || has(command.key()) == (command.when() == RedisWrite.When.PRESENT);
    if (done) {
      put(command.key(), command.value(), command.expiry());
    }
    return switch (command.reply()) {
      case OLD_VALUE -> old;
      case NUMBER -> number(done);
      case STATUS -> done ? RedisReply.OK : RedisReply.NIL;
    };
  }

  @Override
  public RedisReply setMany(RedisWrite.SetMany command) {
    if (command.ifNoneExists() && command.keys().stream().anyMatch(this::has)) {
      return number(0);
    }
    command.pairs().forEach(pair -> put(pair.key(), pair.value(), 0));
    return command.ifNoneExists() ? number(1) : RedisReply.OK;
  }

  @Override
  public RedisReply getAndDelete(RedisWrite.GetAndDelete command) {
    RedisReply old = get(new RedisRead.Get(command.key()));
    delete(new RedisWrite.Delete(List.of(command.key())));
    return old;
  }

  @Override
  public RedisReply getAndExpire(RedisWrite.GetAndExpire command) {
    RedisReply old = get(new RedisRead.Get(command.key()));
    long next = expiry(command.key(), command.expiry());
    if (live(command.key()).filter(entry -> entry.expiry() != next).isPresent()) {
      put(command.key(), text(command.key()), next);
    }
    return old;
  }

  @Override
  public RedisReply append(RedisWrite.Append command) {
    Bytes joined = text(command.key()).concat(command.tail());
    put(command.key(), joined, Expiry.KEPT);
    return number(joined.length());
  }

  @Override
  public RedisReply setRange(RedisWrite.SetRange command) {
    Bytes old = text(command.key());
    if (command.part().isEmpty()) {
      return number(old.length());
    }
    int end = command.offset() + command.part().length();
    byte[] changed = Arrays.copyOf(old.toArray(), Math.max(old.length(), end));
    System.arraycopy(
        command.part().toArray(), 0, changed, command.offset(), command.part().length());
    put(command.key(), Bytes.wrap(changed), Expiry.KEPT);
    return number(changed.length);
  }

  @Override
  public RedisReply increment(RedisWrite.Increment command) {
    String text = has(command.key()) ? text(command.key()).toUtf8() : "0";
    if (!text.matches("0|-?[1-9][0-9]*") || new BigInteger(text).bitLength() > 63) {
      return RedisErrors.NOT_AN_INTEGER;
    }
    BigInteger sum = new BigInteger(text).add(BigInteger.valueOf(command.delta()));
    if (sum.bitLength() > 63) {
      return RedisErrors.OVERFLOW;
    }
    put(command.key(), Bytes.utf8(sum.toString()), Expiry.KEPT);
    return number(sum.longValue());
  }

  @Override
  public RedisReply incrementDecimal(RedisWrite.IncrementDecimal command) {
    String text = has(command.key()) ? text(command.key()).toUtf8() : "0";
    if (!text.matches("[-+]?([0-9]+\\.?[0-9]*|\\.[0-9]+)(e[-+]?[0-9]+)?")) {
      return RedisErrors.NOT_A_NUMBER;
    }
    BigDecimal sum = new BigDecimal(text).add(new BigDecimal(command.delta().toUtf8()));
    BigDecimal rounded = sum.setScale(17, RoundingMode.HALF_EVEN).stripTrailingZeros();
    Bytes value = Bytes.utf8(rounded.signum() == 0 ? "0" : rounded.toPlainString());
    put(command.key(), value, Expiry.KEPT);
    return new RedisReply.Bulk(value);
  }

  @Override
  public RedisReply delete(RedisWrite.Delete command) {
    long removed = command.keys().stream().distinct().filter(this::has).count();
    command.keys().forEach(entries::remove);
    return number(removed);
  }

  @Override
  public RedisReply expire(RedisWrite.Expire command) {
    Bytes key = command.key();
    long old = live(key).map(Entry::expiry).orElse(0L);
    long next = expiry(key, command.expiry());
    long end = old == 0 ? Long.MAX_VALUE : old;
    boolean done =
        has(key)
            && switch (command.when()) {
              case ALWAYS -> true;
              case NONE -> old == 0;
              case SOME -> old != 0;
              case LATER -> next > end;
              case SOONER -> next < end;
              case SOME_SOONER -> old != 0 && next < end;
            };
    if (done) {
      put(key, text(key), next);
    }
    return number(done);
  }

  @Override
  public RedisReply persist(RedisWrite.Persist command) {
    boolean done = live(command.key()).filter(entry -> entry.expiry() != 0).isPresent();
    if (done) {
      put(command.key(), text(command.key()), 0);
    }
    return number(done);
  }

  @Override
  public RedisReply rename(RedisWrite.Rename command) {
    if (!has(command.from())) {
      return RedisErrors.NO_SUCH_KEY;
    }
    if (command.ifAbsent() && has(command.to())) {
      return number(0);
    }
    if (!command.from().equals(command.to())) {
      copy(new RedisWrite.Copy(command.from(), command.to(), true));
      entries.remove(command.from());
    }
    return command.ifAbsent() ? number(1) : RedisReply.OK;
  }

  @Override
  public RedisReply copy(RedisWrite.Copy command) {
    boolean done = has(command.from()) && (command.replace() || !has(command.to()));
    if (done) {
      put(command.to(), text(command.from()), live(command.from()).orElseThrow().expiry());
    }
    return number(done);
  }

  @Override
  public RedisReply get(RedisRead.Get query) {
    return has(query.key()) ? new RedisReply.Bulk(text(query.key())) : RedisReply.NIL;
  }

  @Override
  public RedisReply getMany(RedisRead.GetMany query) {
    List<RedisReply> values = new ArrayList<>();
    query.keys().forEach(key -> values.add(get(new RedisRead.Get(key))));
    return new RedisReply.Array(values);
  }

  @Override
  public RedisReply getRange(RedisRead.GetRange query) {
    byte[] value = text(query.key()).toArray();
    byte[] part = new byte[value.length];
    int length = 0;
    for (int at = 0; at < value.length; at++) {
      // Both bounds as they are, or counted from the end. Before the start is at the start.
      long first = query.first() < 0 ? query.first() + value.length : query.first();
      long last = query.last() < 0 ? Math.max(0, query.last() + value.length) : query.last();
      boolean reversed = query.first() < 0 && query.last() < 0 && query.first() > query.last();
      if (at >= first && at <= last && !reversed) {
        part[length++] = value[at];
      }
    }
    return new RedisReply.Bulk(Bytes.wrap(Arrays.copyOf(part, length)));
  }

  @Override
  public RedisReply exists(RedisRead.Exists query) {
    return number(query.keys().stream().filter(this::has).count());
  }

  @Override
  public RedisReply inspect(RedisRead.Inspect query) {
    Optional<Entry> found = live(query.key());
    return switch (query.trait()) {
      case TYPE -> new RedisReply.Status(found.isPresent() ? "string" : "none");
      case LENGTH -> number(text(query.key()).length());
      case EXPIRY_MILLIS -> time(found, 0, 1);
      case EXPIRY_SECONDS -> time(found, 0, 1000);
      case MILLIS_LEFT -> time(found, now, 1);
      case SECONDS_LEFT -> time(found, now, 1000);
      default -> throw new IllegalArgumentException("no part of the model");
    };
  }

  @Override
  public RedisReply ofObjects(RedisWrite.OfObjects command) {
    throw new IllegalArgumentException("no part of the model");
  }

  @Override
  public RedisReply ofObjects(RedisRead.OfObjects query) {
    throw new IllegalArgumentException("no part of the model");
  }

  @Override
  public RedisReply ifShort(RedisRead.IfShort query) {
    return ofObjects(query.read());
  }

  /** From {@code start} to the expiry, rounded. */
  private static RedisReply time(Optional<Entry> found, long start, long unit) {
    long expiry = found.map(Entry::expiry).orElse(-2L);
    if (expiry <= 0) {
      return number(expiry == 0 ? -1 : expiry);
    }
    BigDecimal units = BigDecimal.valueOf(expiry - start).divide(BigDecimal.valueOf(unit));
    return number(units.setScale(0, RoundingMode.HALF_UP).longValueExact());
  }
}
