package io.raftwood.server.response;

import io.raftwood.json.Inline;
import java.util.List;
import java.util.Optional;

/** The response of {@code /admin/sizes}. */
public record KeySizesResponse(
    boolean done,
    long keys,
    long bytes,
    long unmeasured,
    boolean pruned,
    List<Prefix> prefixes,
    List<Key> largest,
    Optional<Containers> tables,
    Optional<Containers> trees) {
  /** The keys with a prefix. */
  public record Prefix(@Inline TopResponse.Subject subject, long bytes, long keys) {}

  /** A large key. */
  public record Key(@Inline TopResponse.Subject subject, long bytes) {}

  /** The tables, or the trees. */
  public record Containers(long count, long bytes, boolean estimated, List<Container> largest) {}

  /** A large table or tree. */
  public record Container(
      @Inline TopResponse.Subject subject, long bytes, long records, boolean estimated) {}
}
