package io.raftwood.redis.machine.command;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.object.FoundKey;
import io.raftwood.kv.object.FoundObject;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.raft.WorkAccount;
import io.raftwood.raft.machine.MeteredBatch;
import io.raftwood.raft.machine.MeteredView;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.redis.RedisErrors;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/** Read access to the keys of a database. */
public record FoundNames(QueryContext context) {
  /** The result of a lookup: a string key, an object, or nothing. */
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

    /** The Redis type name. The key must exist. */
    public String type() {
      return object.map(found -> found.type().token()).orElse("string");
    }

    /** The expiry in replicated time; 0 = never. The key must exist. */
    public long expiryMillis() {
      return key.map(FoundKey::expiryMillis).orElseGet(() -> object.get().expiryMillis());
    }

    /** The mod-revision. The key must exist. */
    public long modRevision() {
      return key.map(FoundKey::modRevision).orElseGet(() -> object.get().modRevision());
    }
  }

  public Name find(Bytes name) {
    return find(name, FoundKey::find);
  }

  /** Like {@link #find(Bytes)}, but avoids reading a large value. */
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

  /** Like {@link #key}, for a command that copies only parts of the value. */
  public Optional<FoundKey> keyInPlace(Bytes name) {
    if (context.view() instanceof MeteredView view && view.account().isOfShortQuery()) {
      // A brief query gives up before it reads a large value, which its repetition reads again.
      FoundKey.findWithoutValue(context, name)
          .filter(found -> found.length() > view.account().limit())
          .ifPresent(found -> view.account().row(0, found.length()));
    }
    return context.view() instanceof MeteredBatch metered
        ? new FoundNames(context.with(metered.inPlace())).key(name)
        : key(name);
  }

  /** The object {@code name}, if there is one; refuses what is not of {@code type}. */
  public Optional<FoundObject> object(Bytes name, ObjectType type) {
    return object(name, EnumSet.of(type));
  }

  /** The object {@code name}, if there is one; refuses a key that has none of {@code types}. */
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
