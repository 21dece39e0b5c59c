package io.raftwood.raft.jraft;

import io.raftwood.peer.tls.PeerTls;
import io.raftwood.raft.jraft.patch.StepDownTimeout;
import java.util.Optional;

/**
 * Brings the node's TLS to the {@link ReplicationClient}, which JRaft makes itself and gives
 * nothing else than the options.
 */
final class SecuredOptions extends StepDownTimeout {
  private final Optional<PeerTls> tls;

  SecuredOptions(Optional<PeerTls> tls) {
    this.tls = tls;
  }

  Optional<PeerTls> tls() {
    return tls;
  }
}
