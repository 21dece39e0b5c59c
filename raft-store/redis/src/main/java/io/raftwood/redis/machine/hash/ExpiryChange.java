package io.raftwood.redis.machine.hash;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.EventName;
import io.raftwood.kv.object.FoundObject;
import io.raftwood.kv.object.FoundObject.Field;
import io.raftwood.kv.object.PurgeBudget;
import io.raftwood.kv.object.StoredObject;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.redis.Expiry;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisWrite.ExpireWhen;
import io.raftwood.redis.machine.command.StoredNames;
import io.raftwood.redis.machine.command.WorkLimit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** One command that gives fields of a hash the same expiry. A time in the past deletes them. */
final class ExpiryChange {
  static final long NO_FIELD = -2;
  static final long NO_EXPIRY = -1;

  private static final long NOT_MET = 0;
  private static final long CHANGED = 1;
  private static final long DELETED = 2;

  private final StoredNames names;
  private final StoredObject hash;

  /** The named fields that exist, kept up to date because a command may name one twice. */
  private final Map<Bytes, Field> present = new HashMap<>();

  private Optional<EventName> event = Optional.empty();

  /** Refuses a {@code key} of another type. */
  ExpiryChange(StoredNames names, Bytes key) {
    this.names = names;
    this.hash = names.object(key, ObjectType.HASH);
  }

  long clockMillis() {
    return names.context().clockMillis();
  }

  /** Makes the change, and replies with a status code for each field. */
  RedisReply withCodes(List<Bytes> fields, Expiry expiry, ExpireWhen condition) {
    return run(fields, field -> new RedisReply.Number(change(field, expiry, condition)));
  }

  /** Makes the change, and replies with the values that the fields had. */
  RedisReply withValues(List<Bytes> fields, Expiry expiry) {
    return run(
        fields,
        field -> {
          Field old = present.get(field);
          change(field, expiry, ExpireWhen.ALWAYS);
          return old == null ? RedisReply.NIL : new RedisReply.Bulk(old.value());
        });
  }

  private RedisReply run(List<Bytes> fields, Function<Bytes, RedisReply> step) {
    // The values are written again or returned, and the limit must refuse before the first change.
    WorkLimit limit = names.workLimit();
    Optional<FoundObject> found = hash.found();
    for (Bytes field : fields) {
      found
          .flatMap(object -> object.field(field))
          .ifPresent(old -> {
            limit.take(old.value());
            present.put(field, old);
          });
    }
    List<RedisReply> replies = new ArrayList<>(fields.size());
    fields.forEach(field -> replies.add(step.apply(field)));
    event.ifPresent(hash::save);
    if (event.equals(Optional.of(EventName.HEXPIRE))) {
      helpPurge(names, hash, fields.size());
    }
    return new RedisReply.Array(replies);
  }

  /** Removes as many expired fields as were given an expiry, so writers cannot outrun the purge. */
  static void helpPurge(StoredNames names, StoredObject hash, int fields) {
    hash.purgeFields(new PurgeBudget(fields, names.context().level()));
  }

  private long change(Bytes field, Expiry expiry, ExpireWhen condition) {
    Field old = present.get(field);
    if (old == null) {
      return NO_FIELD;
    }
    long next = expiry.resolve(clockMillis(), old.expiryMillis());
    if (expiry.equals(Expiry.KEPT) || !condition.allows(old.expiryMillis(), next)) {
      return NOT_MET;
    }
    if (next == 0 && old.expiryMillis() == 0) {
      return NO_EXPIRY;
    }
    if (next == Expiry.OVER) {
      hash.remove(field);
      present.remove(field);
      event = Optional.of(EventName.HDEL);
      return DELETED;
    }
    hash.put(field, old.value(), next);
    present.put(field, new Field(old.value(), next));
    event = Optional.of(next == 0 ? EventName.HPERSIST : EventName.HEXPIRE);
    return CHANGED;
  }
}
