package io.raftwood.redis.script;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.lua.Budget;
import io.raftwood.lua.Chunk;
import io.raftwood.lua.LimitExceededException;
import io.raftwood.lua.LuaError;
import io.raftwood.lua.Values;
import io.raftwood.memory.MemoryMeter;
import io.raftwood.redis.RedisReply;
import java.util.List;
import java.util.regex.Pattern;

/**
 * What is known of a library of functions once it has loaded. Immutable.
 *
 * @param sha the SHA-1 of its text
 * @param compiledBytes an upper bound on the heap size of its compiled form
 */
public record Library(
    String name, Bytes sha, int textBytes, long compiledBytes, List<LibraryFunction> functions) {
  /** Of a library or a function. */
  public static final int NAME_BYTES_MAX = 1024;

  /** The limit of all libraries' {@link #weight}s together. */
  public static final int TOTAL_BYTES_MAX = 8 << 20;

  /** What a library weighs beside its text, which also bounds their number. */
  public static final int OVERHEAD_BYTES = 1024;

  public static final RedisReply.Error NOT_FOUND = RedisReply.Error.of("Library not found");
  public static final RedisReply.Error TOO_LARGE =
      RedisReply.Error.of("all libraries together would exceed 8 MiB, nothing was changed");

  public static final Layout<Library> LAYOUT =
      f ->
          new Library(
              f.text(Library::name),
              f.sized(Library::sha),
              f.count(Library::textBytes, 0, Script.MAX_BYTES),
              f.varint(Library::compiledBytes),
              f.list(Library::functions, LibraryFunction.LAYOUT));

  /** The top level runs again in every call. */
  private static final long TOP_LEVEL_STEPS = 1_000_000;

  private static final long TOP_LEVEL_BYTES = 16 << 20;
  private static final Pattern NAME = Pattern.compile("\\w{1," + NAME_BYTES_MAX + "}");
  private static final String NAME_OPTION = "name=";

  public Library {
    functions = List.copyOf(functions);
  }

  /** The budget for one {@link #load}. */
  public static Budget budget() {
    return new Budget(TOP_LEVEL_STEPS, TOP_LEVEL_BYTES)
        .reserving(bytes -> MemoryMeter.use(2 * bytes));
  }

  /**
   * Compiles {@code text}, and runs its top level.
   *
   * @throws RedisSyntaxException when it does not load
   */
  public static Library load(Bytes text, Budget budget) {
    String name = nameOf(text);
    MemoryMeter.use((long) Chunk.TOKEN_HEAP_BYTES * text.length());
    Chunk chunk = compile(text);
    List<LibraryFunction> functions;
    try {
      functions = Registrations.of(chunk, budget);
    } catch (LuaError e) {
      throw Script.invalid("Error registering functions: " + ScriptRun.message(budget, e.value()));
    } catch (LimitExceededException e) {
      throw Script.invalid(
          "Error registering functions: the top level exceeded 1000000 steps or 16 MiB of memory");
    }
    if (functions.isEmpty()) {
      throw Script.invalid("No functions registered");
    }
    return new Library(name, Script.sha1(text), text.length(), chunk.heapBytes(), functions);
  }

  /** Compiles a text that {@link #nameOf} accepts. */
  public static Chunk compile(Bytes text) {
    String source = Values.string(text.unsafeArray());
    try {
      // The line break stays, so that errors have the right line numbers.
      return Chunk.compile(source.substring(source.indexOf('\n')), "@user_function");
    } catch (LuaError e) {
      throw Script.invalid("Error compiling function: " + e.value());
    }
  }

  /**
   * The name in the shebang line of {@code text}.
   *
   * @throws RedisSyntaxException when that line is invalid, or the text is too long
   */
  public static String nameOf(Bytes text) {
    List<String> words = shebang(text);
    String name = null;
    for (String option : words.subList(1, words.size())) {
      if (!option.regionMatches(true, 0, NAME_OPTION, 0, NAME_OPTION.length())) {
        throw Script.invalid("Invalid metadata value given: " + option);
      }
      if (name != null) {
        throw Script.invalid("Invalid metadata value, name argument was given multiple times");
      }
      name = option.substring(NAME_OPTION.length());
    }
    if (name == null) {
      throw Script.invalid("Library name was not given");
    }
    if (!isName(name)) {
      throw Script.invalid(invalidName(name));
    }
    if (!words.get(0).equalsIgnoreCase("#!lua")) {
      throw Script.invalid("Engine '" + words.get(0).substring(2) + "' not found");
    }
    return name;
  }

  private static List<String> shebang(Bytes text) {
    if (text.length() > Script.MAX_BYTES) {
      throw Script.invalid(
          "a library has at most " + Script.MAX_BYTES + " bytes, not " + text.length());
    }
    if (!text.startsWith(Bytes.utf8("#!"))) {
      throw Script.invalid("Missing library metadata");
    }
    String start =
        Values.string(text.slice(0, Math.min(text.length(), 4 * NAME_BYTES_MAX)).unsafeArray());
    String line = start.substring(0, Math.max(0, start.indexOf('\n')));
    String unquoted = line.replaceAll("([\"'])(.*?)\\1", "$2");
    if (line.isEmpty() || unquoted.contains("\"") || unquoted.contains("'")) {
      throw Script.invalid("Invalid library metadata");
    }
    return List.of(unquoted.split("\\s+", 0));
  }

  static boolean isName(String name) {
    return NAME.matcher(name).matches();
  }

  /** Redis has one text for the names of libraries and of functions. */
  static String invalidName(String name) {
    return name.length() > NAME_BYTES_MAX
        ? "a name has at most " + NAME_BYTES_MAX + " bytes"
        : "Library names can only contain letters, numbers, or underscores(_) and must be at least"
            + " one character long";
  }

  /** What it counts towards {@link #TOTAL_BYTES_MAX}. */
  public long weight() {
    return OVERHEAD_BYTES
        + textBytes
        + functions.stream().mapToLong(function -> function.weight() + name.length()).sum();
  }
}
