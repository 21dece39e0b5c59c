package io.raftwood.kv.redis;

import io.raftwood.bytes.Layout;
import io.raftwood.kv.KvLimits;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A set of Redis databases.
 *
 * @param bits bit n stands for database n
 */
public record DatabaseSet(int bits) {
  public static final DatabaseSet ALL = new DatabaseSet((1 << KvLimits.DATABASES) - 1);
  public static final DatabaseSet NONE = new DatabaseSet(0);
  public static final Layout<DatabaseSet> LAYOUT = f -> new DatabaseSet(f.u16(DatabaseSet::bits));

  public DatabaseSet {
    if (bits >>> KvLimits.DATABASES != 0) {
      throw new IllegalArgumentException("no databases have the bits " + bits);
    }
  }

  public static DatabaseSet of(int... databases) {
    return new DatabaseSet(IntStream.of(databases).reduce(0, (bits, next) -> bits | 1 << next));
  }

  /** Reads {@code all}, or numbers with commas between them; empty for any other text. */
  public static Optional<DatabaseSet> parse(String text) {
    if (text.equals("all")) {
      return Optional.of(ALL);
    }
    int bits = 0;
    for (String number : text.split(",", -1)) {
      if (!number.matches("[0-9]{1,2}") || Integer.parseInt(number) >= KvLimits.DATABASES) {
        return Optional.empty();
      }
      bits |= 1 << Integer.parseInt(number);
    }
    return Optional.of(new DatabaseSet(bits));
  }

  public boolean contains(int database) {
    return (bits & 1 << database) != 0;
  }

  public boolean isAll() {
    return bits == ALL.bits;
  }

  /** In ascending order. */
  public List<Integer> numbers() {
    return IntStream.range(0, KvLimits.DATABASES).filter(this::contains).boxed().toList();
  }

  /** The text that {@link #parse} reads. */
  @Override
  public String toString() {
    return isAll() ? "all" : String.join(",", numbers().stream().map(String::valueOf).toList());
  }
}
