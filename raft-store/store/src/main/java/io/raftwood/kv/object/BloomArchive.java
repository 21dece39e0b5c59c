package io.raftwood.kv.object;

import io.raftwood.backup.Archive.Landing;
import io.raftwood.backup.RestoreRule;
import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.BloomHeader;
import io.raftwood.kv.redis.ElementItem;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The part of {@link ObjectArchive} that is about Bloom filters. Mixed or missing blocks would make
 * a filter forget items. So each item carries the header, only blocks with the same one are put
 * together, and a filter that lacks some serves nothing. Pure functions.
 */
public final class BloomArchive {
  private BloomArchive() {}

  /** Whether {@code filter} has all its blocks. */
  public static boolean isComplete(FoundObject filter) {
    return filter.size() == BloomHeader.decode(filter.detail()).blocks();
  }

  /** The value of the item for a {@code block} of the filter that has {@code header}. */
  public static Bytes value(Bytes header, Bytes block) {
    return header.concat(block);
  }

  /** Where a page has ended: at this element of the filter as it is now. */
  static Bytes place(FoundObject filter, Bytes element) {
    return filter.detail().concat(element);
  }

  /** The element of a {@link #place}; empty if the filter has changed, and must begin again. */
  static Optional<Bytes> element(FoundObject filter, Bytes place) {
    return Optional.of(place)
        .filter(known -> known.startsWith(filter.detail()))
        .map(known -> known.slice(filter.detail().length()));
  }

  /** Puts an item into a filter that exists or was just begun. It does not save it. */
  static Landing put(StoredObject filter, RestoreRule rule, ElementItem item) {
    FoundObject there = filter.found().orElseThrow();
    if (there.size() > 0) {
      boolean same = there.detail().equals(header(item));
      if (isComplete(there) && (same || !rule.overwrites())) {
        return Landing.KEPT;
      }
      if (!same) {
        filter.empty();
        filter.expireAt(item.expiryMillis());
      }
    }
    return add(filter, item) ? Landing.WRITTEN : Landing.KEPT;
  }

  /** Whether the last of {@code items}, which are of one key, make a whole filter. */
  public static boolean isWhole(List<ElementItem> items) {
    Bytes header = header(items.getLast());
    Set<Bytes> blocks = new HashSet<>();
    for (int i = items.size() - 1; i >= 0 && header(items.get(i)).equals(header); i--) {
      blocks.add(items.get(i).element());
    }
    return blocks.size() == BloomHeader.decode(header).blocks();
  }

  /** Returns false if {@code filter} has that block already, or all, or is another filter. */
  public static boolean add(StoredObject filter, ElementItem item) {
    FoundObject there = filter.found().orElseThrow();
    Bytes header = header(item);
    if (there.size() > 0
        && (!there.detail().equals(header) || isComplete(there) || there.has(item.element()))) {
      return false;
    }
    filter.describe(header);
    filter.overwrite(item.element(), StoredObject.ABSENT, item.value().slice(header.length()));
    return true;
  }

  private static Bytes header(ElementItem item) {
    return item.value().slice(0, item.value().length() - BloomHeader.BLOCK_BYTES);
  }
}
