package io.raftwood.cluster.growth;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Atomic requests of one command that the split guard has seen.
 *
 * @param databases those that each request used, ascending
 */
public record SeenRequest(String command, List<Integer> databases, long count) {
  private static final int NAMED_MAX = 8;

  /** Whether pinning their database keeps these requests working at any cut. */
  public boolean isPinnable() {
    return databases.size() == 1 && databases.get(0) != 0;
  }

  /** The most frequent of {@code requests}, as in "evalsha (12) in database 3, mset (2)". */
  public static String describe(List<SeenRequest> requests) {
    return requests.stream()
        .sorted(
            Comparator.comparingLong(SeenRequest::count)
                .reversed()
                .thenComparing(SeenRequest::text))
        .limit(NAMED_MAX)
        .map(SeenRequest::text)
        .collect(Collectors.joining(", ", "", requests.size() > NAMED_MAX ? " and others" : ""));
  }

  private String text() {
    String counted = command + " (" + count + ")";
    return databases.equals(List.of(0))
        ? counted
        : counted
            + (databases.size() == 1 ? " in database " : " across databases ")
            + databases.stream().map(String::valueOf).collect(Collectors.joining("+"));
  }
}
