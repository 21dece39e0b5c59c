package io.raftwood.server.response;

import java.util.List;
import java.util.Map;

/** The response of {@code /admin/backup/history}. */
public record BackupHistoryResponse(
    long bytes, Map<String, List<Window>> groups, long maxBytes, long retentionMillis) {
  /** An interval that a replica can replay. */
  public record Window(
      long fromIndex, long fromMillis, boolean open, long toIndex, long toMillis) {}
}
