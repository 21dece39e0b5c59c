package io.raftwood.kv.object;

import io.raftwood.backup.Archive.Landing;
import io.raftwood.backup.RestoreRule;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.raft.machine.ApplyContext;
import java.util.Optional;

/**
 * Puts the elements of a restore or an import, within one command. Adjacent new elements of a hash,
 * set or sorted set share one update of its head, its rank tree and the totals. The rows are the
 * same as if each were saved alone, and complete after {@link #save}.
 */
public final class ElementImport {
  private final RestoreRule rule;
  private Optional<Unsaved> unsaved = Optional.empty();

  private record Unsaved(int database, ElementItem last, StoredObject object, long modRevision) {
    boolean takes(int itsDatabase, ElementItem item) {
      return database == itsDatabase
          && last.type() == item.type()
          && last.object().equals(item.object());
    }
  }

  public ElementImport(RestoreRule rule) {
    this.rule = rule;
  }

  /**
   * Like {@link io.raftwood.backup.Archive#put}. An import adds elements to an object that is
   * there.
   */
  public Landing put(ApplyContext context, ElementItem item) {
    if (item.isExpiredAt(context.clockMillis())) {
      return Landing.EXPIRED;
    }
    return Documents.checked(item)
        .map(checked -> putChecked(context, checked))
        .orElse(Landing.REFUSED);
  }

  /** Must come before anything else reads or writes the batch. */
  public void save() {
    unsaved.ifPresent(open -> open.object.save(open.modRevision));
    unsaved = Optional.empty();
  }

  private Landing putChecked(ApplyContext context, ElementItem item) {
    if (unsaved.isPresent() && !unsaved.get().takes(context.database(), item)) {
      save();
    }
    StoredObject object =
        unsaved.isPresent() ? unsaved.get().object : new StoredObject(context, item.object());
    long last =
        unsaved.isPresent()
            ? unsaved.get().modRevision
            : object.row().map(ObjectRow::modRevision).orElse(0L);
    long size = size(object);
    Landing landing =
        object.row().isPresent() ? beside(object, item) : begin(context, object, item);
    if (landing == Landing.WRITTEN) {
      landing = write(context, object, item);
    }
    if (landing == Landing.WRITTEN) {
      long modRevision =
          rule == RestoreRule.RESTORE ? Math.max(last, item.modRevision()) : context.revision();
      unsaved = Optional.of(new Unsaved(context.database(), item, object, modRevision));
      // What a save does about replaced rows depends on how many there are, so it cannot wait.
      if (!hasNamedElements(item.type()) || size(object) == size) {
        save();
      }
    }
    return landing;
  }

  private static long size(StoredObject object) {
    return object.row().isPresent() ? object.row().get().size() : 0;
  }

  private static boolean hasNamedElements(ObjectType type) {
    return type == ObjectType.HASH || type == ObjectType.SET || type == ObjectType.SORTED_SET;
  }

  /** Makes the object that an item is of, unless a key has its name. */
  private Landing begin(ApplyContext context, StoredObject object, ElementItem item) {
    boolean restores = rule == RestoreRule.RESTORE;
    if (StoredKey.withoutValue(context, item.object()).found().isPresent()) {
      return restores ? Landing.KEPT : Landing.REFUSED;
    }
    object.begin(item.type(), restores ? item.created() : context.revision());
    object.expireAt(item.expiryMillis());
    return Landing.WRITTEN;
  }

  /** Whether an item may be written into the object that has its name. */
  private Landing beside(StoredObject object, ElementItem item) {
    ObjectRow there = object.row().orElseThrow();
    if (rule == RestoreRule.RESTORE && there.created() != item.created()) {
      // A client has created another object of that name meanwhile.
      return Landing.KEPT;
    }
    return there.type() == item.type() ? Landing.WRITTEN : Landing.REFUSED;
  }

  private Landing write(ApplyContext context, StoredObject object, ElementItem item) {
    return switch (item.type()) {
      case LIST -> ListArchive.put(new StoredList(object), rule, item);
      case STREAM -> StreamArchive.put(new StoredStream(context, object), rule, item);
      case HASH, SET, SORTED_SET -> writeNamed(object, item);
      case JSON -> Documents.put(object, rule, item);
      case BLOOM -> BloomArchive.put(object, rule, item);
    };
  }

  private Landing writeNamed(StoredObject object, ElementItem item) {
    if (!rule.overwrites() && object.found().orElseThrow().has(item.element())) {
      return Landing.KEPT;
    }
    object.put(item.element(), item.value(), item.fieldExpiryMillis());
    return Landing.WRITTEN;
  }
}
