package io.raftwood.membership.report;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.peer.PeerService;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records the {@code REPORT} messages from nodes of the same cluster. */
public final class ReportService implements PeerService {
  private static final Logger LOG = LoggerFactory.getLogger(ReportService.class);

  private final Supplier<Optional<String>> clusterId;
  private final StatusBoard board;

  public ReportService(Supplier<Optional<String>> clusterId, StatusBoard board) {
    this.clusterId = clusterId;
    this.board = board;
  }

  @Override
  public boolean isQuick(Bytes head) {
    return true;
  }

  @Override
  public CompletableFuture<Bytes> serve(Bytes request) {
    return serve(Optional.empty(), request);
  }

  @Override
  public CompletableFuture<Bytes> serve(Optional<String> sender, Bytes request) {
    try {
      NodeReport report = NodeReportCodec.decode(request);
      Optional<CompletableFuture<Bytes>> refusal = PeerService.refusal(sender, report.node());
      if (refusal.isPresent()) {
        return refusal.get();
      }
      if (clusterId.get().equals(Optional.of(report.clusterId()))) {
        board.accept(report);
      } else {
        LOG.debug("report of '{}' of cluster {} ignored", report.node(), report.clusterId());
      }
      return CompletableFuture.completedFuture(Bytes.EMPTY);
    } catch (MalformedBytesException e) {
      return CompletableFuture.failedFuture(e);
    }
  }
}
