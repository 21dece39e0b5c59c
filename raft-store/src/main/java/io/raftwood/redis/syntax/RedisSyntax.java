package io.raftwood.redis.syntax;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisLimits;
import io.raftwood.redis.RedisSyntaxException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * From the words of a call to a command. Pure functions, but for the seed of what chooses at
 * random: all replicas have to choose the same.
 */
public final class RedisSyntax {
  private static final Map<String, FormReader> BY_NAME =
      Stream.of(StringForms.ALL, KeyForms.ALL, HashForms.ALL, SetForms.ALL, SortedSetForms.ALL)
          .flatMap(List::stream)
          .collect(
              Collectors.toUnmodifiableMap(reader -> reader.form().name(), Function.identity()));

  private static final List<CommandForm> FORMS =
      BY_NAME.values().stream()
          .map(FormReader::form)
          .sorted(Comparator.comparing(CommandForm::name))
          .toList();

  private RedisSyntax() {}

  /** How the commands are called that {@link #read} knows, by name. */
  public static List<CommandForm> forms() {
    return FORMS;
  }

  /**
   * The command that {@code words} ask for; empty if its name is not known here.
   *
   * @param words the name first, in upper or lower case; at least one
   * @throws RedisSyntaxException when they do not fit; it has the reply
   */
  public static Optional<RedisCommand> read(List<Bytes> words) {
    return read(Words.lower(words.get(0)), words);
  }

  /** The same for a caller that has the first word in lower case already: {@code name}. */
  public static Optional<RedisCommand> read(String name, List<Bytes> words) {
    FormReader known = BY_NAME.get(name);
    if (known == null) {
      return Optional.empty();
    }
    CommandForm form = known.form();
    if (!form.takes(words.size())) {
      throw Words.wrongNumber(form.name());
    }
    requireShort(words);
    return Optional.of(known.reader().apply(new Words(form.name(), words)));
  }

  /** Whether a command of that name is known here, and may have so many words. */
  public static boolean isCall(List<Bytes> words) {
    FormReader known = BY_NAME.get(Words.lower(words.get(0)));
    return known != null && known.form().takes(words.size());
  }

  /**
   * The keys of a call that has nothing else.
   *
   * @throws RedisSyntaxException when there are too many, or one is too long
   */
  public static List<Bytes> keys(List<Bytes> words) {
    return new Words(Words.lower(words.get(0)), words).keys();
  }

  private static void requireShort(List<Bytes> words) {
    long bytes = 0;
    for (Bytes word : words) {
      bytes += word.length() + RedisLimits.WORD_BYTES;
    }
    if (bytes > RedisLimits.CALL_BYTES_MAX) {
      throw RedisSyntaxException.of(
          "a command has at most %d bytes, not %d".formatted(RedisLimits.CALL_BYTES_MAX, bytes));
    }
  }
}
