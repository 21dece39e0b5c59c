package io.raftwood.lua;

import java.util.List;
import java.util.regex.Pattern;

/**
 * A file of programs. Each is followed by a line {@code --> outcome} and a line {@code --# steps
 * bytes}.
 */
final class GoldenPrograms {
  static final String AS_IN_REDIS = "golden.lua";
  static final String UNLIKE_REDIS = "golden-unlike-redis.lua";

  private static final Pattern ENTRY =
      Pattern.compile("\\s*(.*?)\n--> ?([^\n]*)\n--# ?([^\n]*)\n", Pattern.DOTALL);

  private GoldenPrograms() {}

  record Program(String source, String outcome, String counts) {}

  static List<Program> read(String file) {
    return ENTRY
        .matcher(Programs.resource(file))
        .results()
        .map(entry -> new Program(entry.group(1), entry.group(2), entry.group(3)))
        .toList();
  }

  /** The steps and bytes of a run. Both are 0 if the source does not compile. */
  static String counts(String source) {
    Budget budget = Budget.standard();
    try {
      Programs.run(source, budget);
      return budget.steps() + " " + budget.bytes();
    } catch (LuaError e) {
      return budget.steps() + " " + budget.bytes() + " failed";
    }
  }
}
