package io.raftwood.redis.machine.command;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.EventName;
import io.raftwood.change.KeyEvent;
import io.raftwood.kv.object.FoundObject;
import io.raftwood.kv.object.StoredKey;
import io.raftwood.kv.object.StoredList;
import io.raftwood.kv.object.StoredObject;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.MeteredBatch;
import io.raftwood.redis.RedisErrors;
import java.util.Optional;

/** Write access to the keys of a database. */
public record StoredNames(ApplyContext context) {
  /** The key {@code name}, there or not; refuses an object. */
  public StoredKey key(Bytes name) {
    StoredKey key = new StoredKey(context, name);
    if (key.found().isEmpty() && StoredObject.find(context, name).isPresent()) {
      throw new RefusedException(RedisErrors.WRONG_TYPE);
    }
    return key;
  }

  /** Like {@link #key}, for a command that copies only parts of the value. */
  public StoredKey keyInPlace(Bytes name) {
    return context.batch() instanceof MeteredBatch metered
        ? new StoredNames(context.with(metered.inPlace())).key(name)
        : key(name);
  }

  /** The object {@code name}, there or not; refuses what is not of {@code type}. */
  public StoredObject object(Bytes name, ObjectType type) {
    StoredObject object = new StoredObject(context, name);
    Optional<FoundObject> found = object.found();
    boolean other =
        found.isPresent()
            ? found.get().type() != type
            : StoredKey.withoutValue(context, name).found().isPresent();
    if (other) {
      throw new RefusedException(RedisErrors.WRONG_TYPE);
    }
    return object;
  }

  /** Like {@link #object}, but creates an empty object if there is none. */
  public StoredObject made(Bytes name, ObjectType type) {
    StoredObject object = object(name, type);
    if (object.found().isEmpty()) {
      object.begin(type);
    }
    return object;
  }

  /** The list {@code name}, there or not; refuses what is no list. */
  public StoredList list(Bytes name) {
    return new StoredList(object(name, ObjectType.LIST));
  }

  /** Deletes {@code name}, whatever its type, for a command whose result to store is empty. */
  public void clear(Bytes name) {
    StoredObject object = new StoredObject(context, name);
    Optional<FoundObject> old = object.found();
    if (object.clearName() || old.isPresent()) {
      int type = old.map(found -> found.type().number()).orElse(KeyEvent.STRING);
      context.changes().event(EventName.DEL, type, name);
    }
  }

  /** The limit on stored data that the command may read and copy. */
  public WorkLimit workLimit() {
    return WorkLimit.of(context);
  }

  /** Read access that includes the command's changes so far. */
  public FoundNames found() {
    return new FoundNames(context.asQuery());
  }
}
