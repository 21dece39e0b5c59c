package io.raftwood.redis.machine.hash;

import static io.raftwood.redis.CommandFlag.ALLOWED_WHEN_FULL;
import static io.raftwood.redis.CommandFlag.KEEPS_SIZE;
import static io.raftwood.redis.CommandFlag.LONG_REPLY;
import static io.raftwood.redis.CommandFlag.NUMBER_PER_ARGUMENT;
import static io.raftwood.redis.CommandFlag.RETURNS_DATA;
import static io.raftwood.redis.CommandFlag.STORES_ARGUMENTS;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.EventName;
import io.raftwood.kv.object.FoundObject;
import io.raftwood.kv.object.StoredObject;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.level.Feature;
import io.raftwood.redis.Expiry;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisWrite.ExpireWhen;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.machine.command.FoundNames;
import io.raftwood.redis.machine.command.StoredNames;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.Replay;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The {@code HEXPIRE} family, {@code HGETEX}, {@code HSETEX} and {@code HGETDEL}. */
public final class FieldExpiryCommands {
  public static final List<CommandSpec> ALL =
      Stream.of(
              expire("hexpire", "ex"),
              expire("hpexpire", "px"),
              expire("hexpireat", "exat"),
              expire("hpexpireat", "pxat"),
              times("httl", true, 1000),
              times("hpttl", true, 1),
              times("hexpiretime", false, 1000),
              times("hpexpiretime", false, 1),
              CommandSpec.write("hpersist", -5, FieldExpiryCommands::persist)
                  .with(NUMBER_PER_ARGUMENT, STORES_ARGUMENTS, KEEPS_SIZE),
              CommandSpec.write("hgetex", -5, FieldExpiryCommands::getAndExpire)
                  .with(RETURNS_DATA, LONG_REPLY, STORES_ARGUMENTS, KEEPS_SIZE)
                  .replayed(Replay.TIMED),
              CommandSpec.write("hgetdel", -5, FieldExpiryCommands::getAndDelete)
                  .with(RETURNS_DATA, LONG_REPLY, ALLOWED_WHEN_FULL),
              CommandSpec.write("hsetex", -6, FieldExpiryCommands::set)
                  .with(STORES_ARGUMENTS)
                  .replayed(Replay.TIMED))
          .map(spec -> spec.since(Feature.FIELD_EXPIRY.level()))
          .toList();

  private static final Expiry AT_ONCE = new Expiry(Expiry.Rule.AFTER, 0);

  private FieldExpiryCommands() {}

  private static CommandSpec expire(String name, String unit) {
    return CommandSpec.write(name, -6, (context, arguments) -> expire(context, arguments, unit))
        .with(NUMBER_PER_ARGUMENT, STORES_ARGUMENTS, KEEPS_SIZE)
        .replayed(Replay.TIMED);
  }

  private static RedisReply expire(CommandContext context, Arguments arguments, String unit) {
    ExpiryChange change = new ExpiryChange(context.stored(), arguments.key());
    FieldArguments parsed = FieldArguments.ofExpire(arguments, change.clockMillis(), unit);
    return change.withCodes(parsed.fields(), parsed.expiry().orElseThrow(), parsed.condition());
  }

  private static RedisReply persist(CommandContext context, Arguments arguments) {
    return new ExpiryChange(context.stored(), arguments.key())
        .withCodes(FieldArguments.onlyFields(arguments), Expiry.NEVER, ExpireWhen.ALWAYS);
  }

  private static RedisReply getAndExpire(CommandContext context, Arguments arguments) {
    ExpiryChange change = new ExpiryChange(context.stored(), arguments.key());
    FieldArguments parsed = FieldArguments.ofGet(arguments, change.clockMillis());
    return change.withValues(parsed.fields(), parsed.expiry().orElse(Expiry.KEPT));
  }

  private static RedisReply getAndDelete(CommandContext context, Arguments arguments) {
    return new ExpiryChange(context.stored(), arguments.key())
        .withValues(FieldArguments.onlyFields(arguments), AT_ONCE);
  }

  private static CommandSpec times(String name, boolean remaining, long unit) {
    return CommandSpec.read(
        name, -5, (context, arguments) -> times(context.found(), arguments, remaining, unit));
  }

  /** Unlike {@code TTL}, these commands round up. */
  private static RedisReply times(
      FoundNames names, Arguments arguments, boolean remaining, long unit) {
    Optional<FoundObject> hash = names.object(arguments.key(), ObjectType.HASH);
    List<RedisReply> replies = new ArrayList<>();
    for (Bytes field : FieldArguments.onlyFields(arguments)) {
      long time = expiryOf(hash, field).orElse(ExpiryChange.NO_FIELD);
      if (time > 0) {
        long millis = remaining ? names.context().clock().millisLeft(time) : time;
        time = (millis - 1) / unit + 1;
      }
      replies.add(new RedisReply.Number(time == 0 ? ExpiryChange.NO_EXPIRY : time));
    }
    return new RedisReply.Array(replies);
  }

  private static Optional<Long> expiryOf(Optional<FoundObject> hash, Bytes field) {
    return hash.flatMap(found -> found.field(field)).map(FoundObject.Field::expiryMillis);
  }

  private static RedisReply set(CommandContext context, Arguments arguments) {
    Bytes key = arguments.key();
    StoredNames names = context.stored();
    long clock = names.context().clockMillis();
    FieldArguments parsed = FieldArguments.ofSet(arguments, clock);
    StoredObject hash = names.object(key, ObjectType.HASH);
    if (!isWanted(hash.found(), parsed)) {
      return new RedisReply.Number(0);
    }
    if (hash.found().isEmpty()) {
      hash.begin(ObjectType.HASH);
    }
    Expiry expiry = parsed.expiry().orElse(Expiry.NEVER);
    long next = expiry.resolve(clock, 0);
    List<Bytes> fields = parsed.fields();
    for (int i = 0; i < fields.size(); i++) {
      long millis =
          expiry.equals(Expiry.KEPT)
              ? expiryOf(hash.found(), fields.get(i)).orElse(0L)
              : Math.max(0, next);
      hash.put(fields.get(i), parsed.values().get(i), millis);
    }
    hash.save(EventName.HSET);
    if (next == Expiry.OVER) {
      fields.forEach(hash::remove);
      hash.save(EventName.HDEL);
    } else if (next != 0) {
      hash.report(EventName.HEXPIRE);
      ExpiryChange.helpPurge(names, hash, fields.size());
    }
    return new RedisReply.Number(1);
  }

  private static boolean isWanted(Optional<FoundObject> hash, FieldArguments parsed) {
    Predicate<Bytes> exists = field -> hash.isPresent() && hash.get().has(field);
    return switch (parsed.existence()) {
      case ALWAYS -> true;
      case ABSENT -> parsed.fields().stream().noneMatch(exists);
      case PRESENT -> parsed.fields().stream().allMatch(exists);
    };
  }
}
