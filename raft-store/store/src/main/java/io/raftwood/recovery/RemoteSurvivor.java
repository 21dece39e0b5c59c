package io.raftwood.recovery;

import io.raftwood.bytes.Bytes;
import io.raftwood.peer.LongCall;
import io.raftwood.peer.NodeAddress;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.PeerTransport;
import java.time.Duration;
import java.util.concurrent.CompletionException;

/** A survivor that assists from another machine. */
public final class RemoteSurvivor implements Survivor {
  private static final Duration PROBE_TIMEOUT = Duration.ofMinutes(3);
  private static final Duration PROBE_INTERVAL = Duration.ofSeconds(5);

  private final SurvivorState facts;
  private final NodeAddress address;
  private final PeerTransport transport;

  /** The survivor at {@code address}, which has reported {@code facts}. */
  public RemoteSurvivor(SurvivorState facts, NodeAddress address, PeerTransport transport) {
    this.facts = facts;
    this.address = address;
    this.transport = transport;
  }

  @Override
  public SurvivorState facts() {
    return facts;
  }

  @Override
  public String execute(RecoveryStep step, RecoveryPlan plan) {
    Bytes message = RecoveryMessages.encode(step, plan);
    try {
      // A step replays a log and takes a snapshot, which takes as long as the group is large.
      return LongCall.await(
              transport.call(address, PeerMessageKind.RECOVERY_STEP, message, LongCall.TIMEOUT),
              () ->
                  transport.call(
                      address,
                      PeerMessageKind.RECOVERY_FACTS,
                      RecoveryMessages.question(),
                      PROBE_TIMEOUT),
              PROBE_INTERVAL)
          .join()
          .toUtf8();
    } catch (CompletionException e) {
      throw new RecoveryRefusedException(
          "node '" + facts.node() + "' failed: " + e.getCause().getMessage());
    }
  }
}
