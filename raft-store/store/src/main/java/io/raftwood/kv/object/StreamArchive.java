package io.raftwood.kv.object;

import io.raftwood.backup.Archive.Landing;
import io.raftwood.backup.PageBuilder;
import io.raftwood.backup.RestoreRule;
import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.kv.redis.StreamId;
import io.raftwood.kv.redis.StreamPart;
import io.raftwood.kv.redis.StreamPart.Counters;
import io.raftwood.kv.redis.StreamPart.Entry;
import io.raftwood.kv.redis.StreamPart.Kind;
import io.raftwood.kv.redis.StreamPart.Pending;
import io.raftwood.kv.redis.StreamPart.Place;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The part of {@link ObjectArchive} that is about streams: their counters, their entries, and then
 * each group with its consumers and pending entries. Whatever parts are put, and in whatever order,
 * the stream is a valid one. Pure functions.
 */
public final class StreamArchive {
  private StreamArchive() {}

  /** Gives all parts of {@code stream} to {@code action}, in that order. */
  public static void forEach(FoundObject stream, Consumer<StreamPart> action) {
    walk(
        FoundStream.of(stream),
        Optional.empty(),
        part -> {
          action.accept(part);
          return true;
        });
  }

  /** Adds a part; false if the stream has it already, or lacks its group. Counters are merged. */
  public static boolean add(StoredStream stream, ElementItem item) {
    return put(stream, RestoreRule.IMPORT, item) == Landing.WRITTEN
        || Place.decode(item.element()).kind() == Kind.COUNTERS;
  }

  /** Adds the parts after {@code last}; returns the last one added if the page ends first. */
  static Optional<Bytes> take(
      FoundObject found, Bytes object, Optional<Bytes> last, PageBuilder page) {
    ObjectRow row = found.row();
    Bytes[] element = {Bytes.EMPTY};
    Predicate<StreamPart> taken =
        part -> {
          element[0] = part.place().encode();
          page.add(
              new ElementItem(
                      row.type(),
                      object,
                      row.created(),
                      row.modRevision(),
                      row.expiryMillis(),
                      element[0],
                      part.value())
                  .encode());
          return !page.isFull();
        };
    return walk(FoundStream.of(found), last.map(Place::decode), taken)
        ? Optional.empty()
        : Optional.of(element[0]);
  }

  /**
   * Shows the parts after a place, or all, while {@code more} holds; returns whether it came to the
   * end.
   */
  private static boolean walk(
      FoundStream stream, Optional<Place> after, Predicate<StreamPart> more) {
    if (after.isEmpty() && !more.test(stream.counters())) {
      return false;
    }
    Optional<Place> inGroup = after.filter(place -> place.kind().compareTo(Kind.GROUP) >= 0);
    Optional<StreamId> from = idAfter(after, Kind.ENTRY).filter(id -> inGroup.isEmpty());
    if (from.isPresent() && !stream.entries(from.get(), StreamId.MAX, false, more::test)) {
      return false;
    }
    return stream.groups(
        inGroup.map(Place::group).orElse(Bytes.EMPTY),
        group -> walk(group, inGroup.filter(place -> place.group().equals(group.name())), more));
  }

  private static boolean walk(
      ConsumerGroup group, Optional<Place> after, Predicate<StreamPart> more) {
    if (after.isEmpty() && !more.test(group.state)) {
      return false;
    }
    Kind kind = after.map(Place::kind).orElse(Kind.GROUP);
    Bytes name = kind == Kind.CONSUMER ? FoundStream.behind(after.get().name()) : Bytes.EMPTY;
    Predicate<ConsumerGroup.Member> shown =
        one -> more.test(new StreamPart.Consumer(group.name(), one.name(), one.seenMillis()));
    if (kind != Kind.PENDING && !group.consumers(name, shown)) {
      return false;
    }
    return idAfter(after, Kind.PENDING).map(from -> group.pending(from, more::test)).orElse(true);
  }

  /** Where the parts of {@code kind} go on; empty if none can follow. */
  private static Optional<StreamId> idAfter(Optional<Place> after, Kind kind) {
    return after.filter(place -> place.kind() == kind).isPresent()
        ? after.get().id().next()
        : Optional.of(StreamId.MIN);
  }

  /**
   * Puts a part into a stream, which may have just been begun. A consumer or pending entry of an
   * unknown group is refused.
   */
  static Landing put(StoredStream stream, RestoreRule rule, ElementItem item) {
    StreamPart part = StreamPart.decode(item.element(), item.value());
    boolean overwrite = rule.overwrites();
    if (part instanceof Counters counters) {
      return raise(stream, counters);
    }
    if (part instanceof Entry entry) {
      return put(stream, entry, overwrite);
    }
    Optional<StoredGroup> group = stream.storedGroup(part.place().group());
    if (group.isEmpty() && part instanceof StreamPart.Group state) {
      stream.create(state);
      return Landing.WRITTEN;
    }
    if (group.isEmpty()) {
      return Landing.REFUSED;
    }
    if (!overwrite && has(group.get(), part.place())) {
      return Landing.KEPT;
    }
    write(group.get(), part);
    return Landing.WRITTEN;
  }

  /** Counters never go back, or an ID could be given twice. */
  private static Landing raise(StoredStream stream, Counters counters) {
    Counters old = stream.counters();
    Counters next =
        new Counters(
            old.lastId().max(counters.lastId()),
            old.maxDeletedId().max(counters.maxDeletedId()),
            Math.max(old.entriesAdded(), counters.entriesAdded()));
    boolean isNew = stream.object.detail().isEmpty();
    stream.count(next);
    return next.equals(old) && !isNew ? Landing.KEPT : Landing.WRITTEN;
  }

  private static Landing put(StoredStream stream, Entry entry, boolean overwrite) {
    Counters counters = stream.counters();
    if (counters.lastId().isBefore(entry.id())) {
      stream.append(entry);
      return Landing.WRITTEN;
    }
    Optional<Bytes> old = stream.entryRow(entry.id());
    if (old.isPresent() && !overwrite) {
      return Landing.KEPT;
    }
    if (isAmongTrimmed(stream, entry.id())) {
      return Landing.REFUSED;
    }
    stream.put(entry, old);
    raise(stream, new Counters(StreamId.MIN, StreamId.MIN, stream.length()));
    return Landing.WRITTEN;
  }

  /** Whether {@code item} is an entry that cannot be put until a purge has ended. */
  static boolean mustWait(StoredStream stream, ElementItem item) {
    Place place = Place.decode(item.element());
    return place.kind() == Kind.ENTRY
        && !stream.counters().lastId().isBefore(place.id())
        && isAmongTrimmed(stream, place.id());
  }

  private static boolean isAmongTrimmed(StoredStream stream, StreamId id) {
    return (stream.length() == 0 || id.isBefore(stream.firstId())) && stream.isBeingPurged();
  }

  private static boolean has(ConsumerGroup group, Place place) {
    return switch (place.kind()) {
      case CONSUMER -> group.consumer(place.name()).isPresent();
      case PENDING -> group.findPending(place.id()).isPresent();
      case COUNTERS, ENTRY, GROUP -> true;
    };
  }

  private static void write(StoredGroup group, StreamPart part) {
    if (part instanceof StreamPart.Group state) {
      group.advance(state.lastDelivered(), state.entriesRead());
    } else if (part instanceof StreamPart.Consumer consumer) {
      group.see(consumer.name(), consumer.seenMillis());
    } else if (part instanceof Pending entry) {
      if (group.consumer(entry.consumer()).isEmpty()) {
        group.see(entry.consumer(), entry.deliveredMillis());
      }
      group.assign(entry);
    }
  }
}
