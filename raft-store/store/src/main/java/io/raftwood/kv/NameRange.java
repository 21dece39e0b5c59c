package io.raftwood.kv;

import io.raftwood.bytes.Bytes;
import java.util.Arrays;
import java.util.Optional;

/**
 * A range of names in byte order.
 *
 * @param from the first name (inclusive); empty = from the beginning
 * @param to the first name behind the range (exclusive); absent = to the end
 */
public record NameRange(Bytes from, Optional<Bytes> to) {
  /** All names. */
  public static final NameRange ALL = new NameRange(Bytes.EMPTY, Optional.empty());

  /** All names that begin with {@code prefix}. */
  public static NameRange prefix(Bytes prefix) {
    return new NameRange(prefix, prefix.behindPrefix());
  }

  /** The rest of the range after {@code last}, a name in it; before it if {@code reverse}. */
  public NameRange behind(Bytes last, boolean reverse) {
    return reverse
        ? new NameRange(from, Optional.of(last))
        : new NameRange(last.concat(Bytes.of(0)), to);
  }

  /** A prefix of {@link #from} with which all names of the range begin. */
  public Bytes commonPrefix() {
    Bytes end = to.orElse(Bytes.EMPTY);
    int same = Arrays.mismatch(from.unsafeArray(), end.unsafeArray());
    if (same < 0 || same == from.length()) {
      return from;
    }
    Bytes longer = from.slice(0, same + 1);
    return longer.behindPrefix().equals(to) ? longer : from.slice(0, same);
  }

  /** The names that lie in both. */
  public NameRange intersect(NameRange other) {
    Bytes start = from.compareTo(other.from) >= 0 ? from : other.from;
    boolean endsFirst =
        to.isPresent() && (other.to.isEmpty() || to.get().compareTo(other.to.get()) <= 0);
    return new NameRange(start, endsFirst ? to : other.to);
  }
}
