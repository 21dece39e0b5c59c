package io.raftwood.server.response;

import io.raftwood.json.Inline;
import java.util.List;
import java.util.Optional;

/** The response of {@code /admin/databases}, and of the requests that change a limit or a pin. */
public record DatabasesResponse(
    List<Database> databases, List<String> unavailable, @Inline RuleProgress progress) {
  /** A database that is in use, limited or pinned. */
  public record Database(
      int database,
      long keys,
      long bytes,
      long limit,
      String policy,
      boolean pinned,
      Optional<Integer> slot,
      Optional<String> group,
      List<Part> groups,
      Optional<Tables> tables,
      Optional<Trees> trees) {}

  /** The hashes, sets and sorted sets of hustdb's API in a database. */
  public record Tables(long records, long bytes, boolean estimated, boolean incomplete) {}

  /** The trees of a database. */
  public record Trees(
      long count, long entries, long bytes, boolean estimated, boolean incomplete) {}

  /** What one group has of a database. */
  public record Part(String group, long keys, long bytes) {}
}
