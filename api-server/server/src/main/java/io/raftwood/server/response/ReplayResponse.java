package io.raftwood.server.response;

import io.raftwood.json.Inline;
import java.util.Optional;

/** The response of {@code /admin/backup/replay}. Each state has its own members. */
public record ReplayResponse(
    String state,
    @Inline Optional<Running> running,
    @Inline Optional<Ready> ready,
    Optional<String> reason) {
  /** How many entries are applied. */
  public record Running(long done, long total) {}

  /** The view, and how far replicated time was behind the clocks then, or ahead. */
  public record Ready(ViewResponse view, long lagMillis, long leadMillis) {}
}
