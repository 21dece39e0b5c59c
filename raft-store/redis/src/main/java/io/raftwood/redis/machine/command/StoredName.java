package io.raftwood.redis.machine.command;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.EventName;
import io.raftwood.change.KeyEvent;
import io.raftwood.kv.object.Elements;
import io.raftwood.kv.object.FoundKey;
import io.raftwood.kv.object.FoundObject;
import io.raftwood.kv.object.PoppedKeys;
import io.raftwood.kv.object.StoredKey;
import io.raftwood.kv.object.StoredObject;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.KeyLimits;
import io.raftwood.redis.LimitErrors;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A key of any type (string, object or absent), for commands that do not depend on the type. */
public final class StoredName {

  private final ApplyContext context;
  private final Bytes name;
  private final StoredKey key;
  private final Optional<StoredObject> object;

  /** The key's type at lookup, as in {@link KeyEvent#type}. */
  private final int type;

  public StoredName(ApplyContext context, Bytes name) {
    this(context, name, new StoredKey(context, name));
  }

  /** Skips the value, for a command that only tests or removes the key. */
  public static StoredName withoutValue(ApplyContext context, Bytes name) {
    return new StoredName(context, name, StoredKey.withoutValue(context, name));
  }

  private StoredName(ApplyContext context, Bytes name, StoredKey key) {
    this.context = context;
    this.name = name;
    this.key = key;
    this.object = key.found().isEmpty() ? StoredObject.find(context, name) : Optional.empty();
    this.type =
        object
            .flatMap(StoredObject::found)
            .map(found -> found.type().number())
            .orElse(KeyEvent.STRING);
  }

  public boolean exists() {
    return key.found().isPresent() || object.isPresent();
  }

  public boolean isObject() {
    return object.isPresent();
  }

  public StoredKey key() {
    return key;
  }

  /** The expiry in replicated time; 0 = never, or the key is absent. */
  public long expiryMillis() {
    return object
        .flatMap(StoredObject::found)
        .map(FoundObject::expiryMillis)
        .orElseGet(() -> key.found().map(FoundKey::expiryMillis).orElse(0L));
  }

  /** Sets the expiry. The key must exist. */
  public void expireAt(long expiryMillis) {
    if (object.isPresent()) {
      object.get().expireAt(expiryMillis);
      object.get().save();
    } else {
      key.write(key.found().orElseThrow().value(), expiryMillis);
    }
    report(expiryMillis == 0 ? EventName.PERSIST : EventName.EXPIRE, context, name);
  }

  /** Removes the key, and reports {@code event} if it existed. */
  public void remove(EventName event) {
    if (exists()) {
      remove();
      report(event, context, name);
    } else {
      PoppedKeys.forget(context, name);
    }
  }

  /** Removes the key without reporting an event. */
  public void remove() {
    PoppedKeys.forget(context, name);
    key.remove();
    object.ifPresent(StoredObject::drop);
  }

  /** Reports {@code event} of {@code other}, which has the same type, in {@code database}. */
  public void report(EventName event, ApplyContext database, Bytes other) {
    database.changes().event(event, type, other);
  }

  /** Renames the key, which must exist, overwriting {@code to}. No limit stops that. */
  public void rename(Bytes to) {
    if (object.isPresent()) {
      object.get().rename(to);
    } else {
      copy(context.with(KeyLimits.NONE), to);
      key.remove();
    }
    report(EventName.RENAME_FROM, context, name);
    report(EventName.RENAME_TO, context, to);
  }

  /** Copies the key, which must exist, with its expiry into the database of {@code into}. */
  public void copy(ApplyContext into, Bytes to) {
    Optional<FoundObject> found = object.flatMap(StoredObject::found);
    if (found.isPresent()) {
      Runnable copy =
          switch (found.get().type()) {
            case HASH, SET, SORTED_SET -> () -> copy(found.get(), into, to);
            case LIST, STREAM, JSON, BLOOM ->
                () -> copyRows(found.get(), new StoredObject(into, to));
          };
      copy.run();
    } else {
      FoundKey from = key.found().orElseThrow();
      new StoredKey(into, to).write(from.value(), from.expiryMillis());
    }
  }

  private void copyRows(FoundObject from, StoredObject target) {
    WorkLimit workLimit = WorkLimit.of(context);
    int[] rows = {0};
    target.copy(
        from,
        (rowKey, value) -> {
          if (!workLimit.mayWrite(++rows[0])) {
            throw new RefusedException(LimitErrors.ELEMENTS_COPIED);
          }
          workLimit.take(rowKey);
          workLimit.take(value);
        });
  }

  /** All elements are written again, so there is a bound. */
  private void copy(FoundObject from, ApplyContext into, Bytes to) {
    record Element(Bytes name, Bytes value, long expiryMillis) {}
    List<Element> copied = new ArrayList<>();
    WorkLimit workLimit = WorkLimit.of(context);
    try (Elements elements = from.all()) {
      while (elements.next()) {
        if (!workLimit.mayWrite(copied.size() + 1)) {
          throw new RefusedException(LimitErrors.ELEMENTS_COPIED);
        }
        workLimit.take(elements.name());
        workLimit.take(elements.value());
        copied.add(new Element(elements.name(), elements.value(), elements.expiryMillis()));
      }
    }
    StoredObject target = new StoredObject(into, to);
    target.replace(from.type());
    target.expireAt(from.expiryMillis());
    if (from.type() == ObjectType.SORTED_SET) {
      target.members().fill(copied.stream().map(one -> one.value().concat(one.name())).toList());
    } else {
      copied.forEach(one -> target.put(one.name(), one.value(), one.expiryMillis()));
    }
    target.save();
  }
}
