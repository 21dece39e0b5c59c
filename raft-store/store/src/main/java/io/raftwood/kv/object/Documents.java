package io.raftwood.kv.object;

import io.raftwood.backup.Archive.Landing;
import io.raftwood.backup.RestoreRule;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.document.JsonParser;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.kv.redis.ObjectType;
import java.util.Optional;

/** A JSON document is an object with one element, which has no name: its compact text. */
public final class Documents {
  private Documents() {}

  /** The length of the text, without reading it. */
  public static int length(FoundObject document) {
    return (int) document.bytes().orElseThrow();
  }

  public static Bytes text(FoundObject document) {
    return document.get(Bytes.EMPTY).orElseThrow();
  }

  /** Gives a document that exists, or was just begun, a text of {@link JsonParser#compact}. */
  public static void write(StoredObject document, Bytes compact) {
    FoundObject old = document.found().orElseThrow();
    document.overwrite(Bytes.EMPTY, old.size() == 0 ? StoredObject.ABSENT : length(old), compact);
  }

  /** {@code item} as it is stored; empty if it is of a document, and no JSON. */
  public static Optional<ElementItem> checked(ElementItem item) {
    if (item.type() != ObjectType.JSON) {
      return Optional.of(item);
    }
    try {
      return Optional.of(item.withValue(JsonParser.compact(item.value(), steps -> {})));
    } catch (MalformedBytesException e) {
      return Optional.empty();
    }
  }

  /** Returns false unless {@code item} is JSON, and the first of a document that was just begun. */
  public static boolean add(StoredObject document, ElementItem item) {
    return checked(item)
        .filter(valid -> put(document, RestoreRule.IMPORT, valid) == Landing.WRITTEN)
        .isPresent();
  }

  /** Puts a {@link #checked} item. It does not save it. */
  static Landing put(StoredObject document, RestoreRule rule, ElementItem item) {
    if (document.found().orElseThrow().size() > 0 && !rule.overwrites()) {
      return Landing.KEPT;
    }
    write(document, item.value());
    return Landing.WRITTEN;
  }
}
