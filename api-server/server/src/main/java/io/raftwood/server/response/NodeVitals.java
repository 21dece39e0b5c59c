package io.raftwood.server.response;

import io.raftwood.admin.NodeHealth;
import io.raftwood.admin.NodeStats;
import java.util.Optional;

/** What a node last reported of its program and of the file system of its data directory. */
public record NodeVitals(
    String version,
    long diskFreeBytes,
    long diskTotalBytes,
    String diskRoom,
    Optional<Double> lagSeconds) {
  public static NodeVitals of(NodeHealth report) {
    NodeStats last = report.figures();
    return new NodeVitals(
        last.version(),
        last.diskFreeBytes(),
        last.diskTotalBytes(),
        last.space().token(),
        last.lag(System.currentTimeMillis()).map(lag -> lag.toMillis() / 1e3));
  }
}
