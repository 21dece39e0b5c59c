package io.raftwood.redis.script;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A function that a library has registered.
 *
 * @param flags a bit for each of {@link Script#FLAGS}
 */
public record LibraryFunction(String name, Optional<Bytes> description, int flags) {
  public static final Layout<LibraryFunction> LAYOUT =
      f ->
          new LibraryFunction(
              f.text(LibraryFunction::name),
              f.optional(LibraryFunction::description, Layout.sized(0, Integer.MAX_VALUE)),
              f.u8(LibraryFunction::flags));

  private static final int OVERHEAD_BYTES = 128;

  /** Equal for the names that a call does not tell apart. */
  public static String folded(String name) {
    return name.toLowerCase(Locale.ROOT);
  }

  public List<String> flagNames() {
    return Script.FLAGS.stream().filter(this::has).toList();
  }

  public boolean isReadOnly() {
    return has(Script.NO_WRITES);
  }

  private boolean has(String flag) {
    return (flags & 1 << Script.FLAGS.indexOf(flag)) != 0;
  }

  long weight() {
    return (long) OVERHEAD_BYTES + name.length() + description.map(Bytes::length).orElse(0);
  }
}
