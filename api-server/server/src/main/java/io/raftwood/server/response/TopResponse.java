package io.raftwood.server.response;

import io.raftwood.json.Inline;
import java.util.List;
import java.util.Optional;

/** The response of {@code /admin/top}. */
public record TopResponse(
    long seconds,
    List<Row> nodes,
    List<Row> apis,
    List<Row> databases,
    List<Row> users,
    List<Row> keys,
    List<Missing> missing) {
  /** What a row is about. A name that is not UTF-8 is in {@code nameBase64}. */
  public record Subject(
      Optional<Integer> database,
      Optional<String> name,
      Optional<String> nameBase64,
      Optional<Boolean> cut) {}

  /** A row of a ranking. */
  public record Row(
      @Inline Subject subject,
      String kind,
      long requests,
      long bytesIn,
      long bytesOut,
      long micros) {}

  /** A node that is not counted. */
  public record Missing(String node, String reason) {}
}
