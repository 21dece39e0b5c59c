package io.raftwood.redis.machine.command;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.ObjectType;
import io.raftwood.kv.object.FoundKey;
import io.raftwood.kv.object.FoundObject;
import io.raftwood.raft.WorkAccount;
import io.raftwood.raft.machine.MeteredView;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.redis.RedisErrors;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/** What names stand for, as a query sees it. */
public record FoundNames(QueryContext context) {
  /** What a name stands for: a key with its string, an object, or nothing. */
  public record Name(Optional<FoundKey> key, Optional<FoundObject> object) {
    public boolean exists() {
      return key.isPresent() || object.isPresent();
    }

    /** The key, if there is one; refuses an object. */
    public Optional<FoundKey> string() {
      if (object.isPresent()) {
        throw new RefusedException(RedisErrors.WRONG_TYPE);
      }
      return key;
    }

    /** What Redis calls it; it exists. */
    public String type() {
      return object.map(found -> found.type().word()).orElse("string");
    }

    /** The replicated time from which on it counts as absent; 0 = never. It exists. */
    public long expiryMillis() {
      return key.map(FoundKey::expiryMillis).orElseGet(() -> object.get().expiryMillis());
    }

    /** The group's revision at its last change. It exists. */
    public long modRevision() {
      return key.map(FoundKey::modRevision).orElseGet(() -> object.get().modRevision());
    }
  }

  /** What is called {@code name}. */
  public Name find(Bytes name) {
    return find(name, FoundKey::find);
  }

  /** The same for a query that does not ask for a long value. */
  public Name findWithoutValue(Bytes name) {
    return find(name, FoundKey::findWithoutValue);
  }

  private Name find(Bytes name, BiFunction<QueryContext, Bytes, Optional<FoundKey>> keys) {
    Optional<FoundKey> key = keys.apply(context, name);
    if (key.isEmpty() && isLegacy()) {
      // Earlier builds look twice, and the transaction pays for both.
      key = keys.apply(context, name);
    }
    return new Name(key, key.isPresent() ? Optional.empty() : FoundObject.find(context, name));
  }

  /** See {@link WorkAccount#isLegacy}. */
  public boolean isLegacy() {
    return context.view() instanceof MeteredView metered && metered.account().isLegacy();
  }

  /** The key {@code name}, if there is one; refuses an object. */
  public Optional<FoundKey> key(Bytes name) {
    return find(name).string();
  }

  /** The object {@code name}, if there is one; refuses what is not of {@code type}. */
  public Optional<FoundObject> object(Bytes name, ObjectType type) {
    return object(name, EnumSet.of(type));
  }

  /** The same for several types. */
  public Optional<FoundObject> object(Bytes name, Set<ObjectType> types) {
    Optional<FoundObject> found = FoundObject.find(context, name);
    boolean other =
        found.isPresent()
            ? !types.contains(found.get().type())
            : FoundKey.findWithoutValue(context, name).isPresent();
    if (other) {
      throw new RefusedException(RedisErrors.WRONG_TYPE);
    }
    return found;
  }
}
