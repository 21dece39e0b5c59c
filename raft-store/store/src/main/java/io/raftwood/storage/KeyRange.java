package io.raftwood.storage;

import io.raftwood.bytes.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A range of keys.
 *
 * @param from the first key of the range (inclusive); empty = from the beginning
 * @param to the first key behind the range (exclusive); absent = to the end
 */
public record KeyRange(Bytes from, Optional<Bytes> to) {
  public static final KeyRange ALL = new KeyRange(Bytes.EMPTY, Optional.empty());

  /** From {@code from} (inclusive) to {@code to} (exclusive). */
  public static KeyRange of(Bytes from, Bytes to) {
    return new KeyRange(from, Optional.of(to));
  }

  /** All keys that begin with {@code prefix}. */
  public static KeyRange prefix(Bytes prefix) {
    return new KeyRange(prefix, prefix.behindPrefix());
  }

  /** Whether no key can lie in the range, because it ends where it begins or before. */
  public boolean isEmpty() {
    return to.isPresent() && to.get().compareTo(from) <= 0;
  }

  public boolean contains(Bytes key) {
    return key.compareTo(from) >= 0 && (to.isEmpty() || key.compareTo(to.get()) < 0);
  }

  /** What is left outside of {@code holes}, each of which has an end; ascending. */
  List<KeyRange> without(List<KeyRange> holes) {
    List<KeyRange> parts = List.of(this);
    for (KeyRange hole : holes) {
      parts = parts.stream().flatMap(part -> part.around(hole)).toList();
    }
    return parts;
  }

  private Stream<KeyRange> around(KeyRange hole) {
    return Stream.of(
            of(from, RangeSet.min(hole.from, to.orElse(hole.from))),
            new KeyRange(RangeSet.max(from, hole.to.orElseThrow()), to))
        .filter(part -> !part.isEmpty());
  }

  /** Whether both bounds of {@code other} lie within those of this range. */
  public boolean encloses(KeyRange other) {
    return from.compareTo(other.from) <= 0
        && (to.isEmpty() || other.to.isPresent() && other.to.get().compareTo(to.get()) <= 0);
  }
}
