package io.raftwood.server.response;

import io.raftwood.json.Inline;
import java.util.List;

/** The response of {@code /admin/sizes}. */
public record KeySizesResponse(
    boolean done,
    long keys,
    long bytes,
    long unmeasured,
    boolean pruned,
    List<Prefix> prefixes,
    List<Key> largest) {
  /** The keys with a prefix. */
  public record Prefix(@Inline TopResponse.Subject subject, long bytes, long keys) {}

  /** A large key. */
  public record Key(@Inline TopResponse.Subject subject, long bytes) {}
}
