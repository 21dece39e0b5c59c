package io.raftwood.raft.jraft;

import io.raftwood.peer.tls.PeerTls;
import io.raftwood.raft.jraft.patch.StepDownTimeout;
import java.util.Optional;

/**
 * Node options that carry the TLS settings to {@link ReplicationClient}, which JRaft creates itself
 * and passes nothing but the options.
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
