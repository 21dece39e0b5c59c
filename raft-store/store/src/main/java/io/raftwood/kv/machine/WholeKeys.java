package io.raftwood.kv.machine;

import io.raftwood.backup.Archive.Landing;
import io.raftwood.backup.RestoreRule;
import io.raftwood.bytes.Bytes;
import io.raftwood.change.EventName;
import io.raftwood.kv.object.BloomArchive;
import io.raftwood.kv.object.Documents;
import io.raftwood.kv.object.ElementImport;
import io.raftwood.kv.object.StoredKey;
import io.raftwood.kv.object.StoredObject;
import io.raftwood.kv.redis.DatabaseItem;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.kv.redis.ListIndex;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.kv.redis.StreamPart;
import io.raftwood.raft.machine.ApplyContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** The part of {@link RecordArchive} that keeps or replaces an object with all its elements. */
final class WholeKeys {
  private WholeKeys() {}

  /** Divides {@code items} into records, and runs of one object's elements. */
  static List<List<Bytes>> of(List<Bytes> items) {
    List<List<Bytes>> keys = new ArrayList<>();
    Optional<Bytes> last = Optional.empty();
    for (Bytes bytes : items) {
      DatabaseItem item = DatabaseItem.decode(bytes);
      Optional<Bytes> object =
          Optional.of(item.item())
              .filter(ElementItem::isOne)
              .map(element ->
                  Bytes.of(item.database()).concat(ElementItem.decode(element).object()));
      if (object.isEmpty() || !object.equals(last)) {
        keys.add(new ArrayList<>());
      }
      keys.getLast().add(bytes);
      last = object;
    }
    return keys;
  }

  /** Stores all live {@code elements} of one object in the database of {@code context}, or none. */
  static Landing put(ApplyContext context, RestoreRule rule, List<ElementItem> elements) {
    List<ElementItem> live =
        elements.stream().filter(one -> !one.isExpiredAt(context.clockMillis())).toList();
    if (live.isEmpty()) {
      return Landing.EXPIRED;
    }
    Bytes name = live.get(0).object();
    boolean exists =
        StoredObject.find(context, name).isPresent()
            || StoredKey.withoutValue(context, name).found().isPresent();
    if (exists && rule == RestoreRule.KEEP) {
      return Landing.KEPT;
    }
    if (!isConsistent(live)) {
      return Landing.REFUSED;
    }
    if (exists) {
      new StoredObject(context, name).clearName();
    }
    ElementImport added = new ElementImport(RestoreRule.IMPORT);
    live.forEach(element -> added.put(context, element));
    added.save();
    context.changes().event(EventName.RESTORE, live.get(0).type().number(), name);
    return exists ? Landing.REPLACED : Landing.WRITTEN;
  }

  /** Whether a new object takes them all: one type, no gaps, groups before members. */
  private static boolean isConsistent(List<ElementItem> elements) {
    ObjectType type = elements.get(0).type();
    if (elements.stream().anyMatch(element -> element.type() != type)) {
      return false;
    }
    return switch (type) {
      case LIST ->
          IntStream.range(0, elements.size())
              .allMatch(i -> ListIndex.index(elements.get(i).element()) == i);
      case STREAM -> hasItsGroups(elements);
      case JSON -> elements.stream().allMatch(item -> Documents.checked(item).isPresent());
      case BLOOM -> BloomArchive.isWhole(elements);
      case HASH, SET, SORTED_SET -> true;
    };
  }

  private static boolean hasItsGroups(List<ElementItem> stream) {
    Set<Bytes> groups = new TreeSet<>();
    for (ElementItem element : stream) {
      StreamPart.Place place = StreamPart.Place.decode(element.element());
      if (place.kind() == StreamPart.Kind.GROUP) {
        groups.add(place.group());
      } else if (place.kind().compareTo(StreamPart.Kind.GROUP) > 0
          && !groups.contains(place.group())) {
        return false;
      }
    }
    return true;
  }
}
