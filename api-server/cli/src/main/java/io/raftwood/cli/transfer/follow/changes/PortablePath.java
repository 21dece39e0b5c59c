package io.raftwood.cli.transfer.follow.changes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A JSON path that selects the same in all versions of RedisJSON: names and indexes, and then
 * wildcards or one test for equality.
 *
 * @param steps its names and indexes, up to the first step that can select several values
 * @param several whether it has such a step
 * @param filtered the path of the value whose children it tests
 */
record PortablePath(List<String> steps, boolean several, Optional<String> filtered) {
  private static final String NAME = "[\\w\\-\\x{80}-\\x{10ffff}]++";
  private static final String QUOTED = "(?:'[^'\"\\\\]*+'|\"[^'\"\\\\]*+\")";
  private static final Pattern STEP =
      Pattern.compile(
          ("\\.(?<name>%1$s)|\\.?\\[(?:(?<quoted>%2$s)|(?<index>0|-?[1-9]\\d{0,8}))]"
                  + "|\\.\\*|\\.?\\[\\*]"
                  + "|(?<filter>\\.?\\[\\?\\(@\\.%1$s ?== ?(?:%2$s|-?\\d{1,15}|true|false)\\)])")
              .formatted(NAME, QUOTED));

  /** {@code path} begins with {@code $}. Empty if it is not portable. */
  static Optional<PortablePath> parse(String path) {
    List<String> steps = new ArrayList<>();
    boolean several = false;
    Optional<String> filtered = Optional.empty();
    Matcher step = STEP.matcher(path);
    for (int at = 1; at < path.length(); at = step.end()) {
      if (!step.region(at, path.length()).lookingAt()) {
        return Optional.empty();
      }
      boolean filters = step.group("filter") != null;
      if (several && (filters || step.group().matches("\\.?\\[-.*"))) {
        return Optional.empty();
      }
      filtered = filters ? Optional.of(path.substring(0, at)) : filtered;
      Optional<String> child = child(step);
      several |= child.isEmpty();
      if (!several) {
        steps.add(child.orElseThrow());
      }
    }
    return Optional.of(new PortablePath(steps, several, filtered));
  }

  /** A name begins with a dot, so that it differs from an index. */
  private static Optional<String> child(Matcher step) {
    return Optional.ofNullable(step.group("name"))
        .or(() ->
            Optional.ofNullable(step.group("quoted")).map(q -> q.substring(1, q.length() - 1)))
        .map(name -> "." + name)
        .or(() -> Optional.ofNullable(step.group("index")));
  }

  /** Whether one of both paths may select a value that the other selects too, or goes through. */
  boolean overlaps(PortablePath other) {
    for (int i = 0; i < Math.min(steps.size(), other.steps.size()); i++) {
      String mine = steps.get(i);
      String theirs = other.steps.get(i);
      // Without the array's size, a negative index can be any other.
      if (!mine.equals(theirs) && !mine.startsWith("-") && !theirs.startsWith("-")) {
        return false;
      }
    }
    return true;
  }
}
