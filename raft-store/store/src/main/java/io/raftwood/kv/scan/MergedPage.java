package io.raftwood.kv.scan;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * One page of keys or objects in the order of slots, merged from several groups. The owner of the
 * first slot is queried first. Each further group is queried only up to where the page ends so far,
 * so it reads nothing unless it has tagged names there. At most two pages are in memory.
 *
 * @param <T> what is listed
 */
public final class MergedPage<T> {
  private final int size;
  private final Source<T> source;
  private final NavigableMap<Bytes, T> byPlace = new TreeMap<>();
  private Optional<Bytes> last = Optional.empty();
  private long bytes;

  private MergedPage(int size, Source<T> source) {
    this.size = size;
    this.source = source;
  }

  /**
   * A part of a listing.
   *
   * @param last the {@linkplain ScanCursor#placeOf place} up to which it is complete; empty = to
   *     the end
   */
  public record Part<T>(List<T> items, Optional<Bytes> last) {}

  /** The source of the groups' pages. */
  public interface Source<T> {
    /** A group's page. What follows the place {@code last} is not needed. */
    CompletableFuture<Part<T>> read(Shard shard, Optional<Bytes> last);

    Bytes name(T item);

    /** What it counts towards {@link KvLimits#PAGE_BYTES_MAX}. */
    int bytes(T item);
  }

  /**
   * At most {@code size} items of {@code shards}, which are in slot order, from {@code slot} on.
   */
  public static <T> CompletableFuture<Part<T>> read(
      List<Shard> shards, int slot, int size, Source<T> source) {
    MergedPage<T> page = new MergedPage<>(size, source);
    Iterator<Shard> rest =
        shards.stream()
            .sorted(Comparator.comparing(shard -> shard.group().slots().to() <= slot))
            .iterator();
    return StepLoop.run(() ->
            source
                .read(rest.next(), page.last)
                .thenAccept(page::add)
                .thenApply(added -> rest.hasNext()))
        .thenApply(done -> new Part<>(List.copyOf(page.byPlace.values()), page.last));
  }

  private void add(Part<T> part) {
    part.last().ifPresent(this::endAt);
    for (T item : part.items()) {
      byPlace.put(ScanCursor.placeOf(source.name(item)), item);
      bytes += source.bytes(item);
    }
    while (!byPlace.isEmpty() && isBeyondEnd(byPlace.lastKey())) {
      dropLast();
    }
    while (byPlace.size() > size || (bytes > KvLimits.PAGE_BYTES_MAX && byPlace.size() > 1)) {
      dropLast();
      endAt(byPlace.lastKey());
    }
  }

  private void dropLast() {
    bytes -= source.bytes(byPlace.pollLastEntry().getValue());
  }

  private void endAt(Bytes place) {
    if (!isBeyondEnd(place)) {
      last = Optional.of(place);
    }
  }

  private boolean isBeyondEnd(Bytes place) {
    return last.isPresent() && place.compareTo(last.get()) > 0;
  }
}
