package io.raftwood.server.response;

import java.util.List;
import java.util.Optional;

/** The response of {@code /admin/import} and {@code /admin/restore/...}, in numbers of items. */
public record ImportResponse(
    long written,
    long kept,
    long expired,
    long refused,
    Optional<Long> replaced,
    Optional<List<Unstored>> unstored) {
  /** A key or table of which not all items were stored. */
  public record Unstored(String digest, boolean deferred) {}
}
