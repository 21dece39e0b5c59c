package io.raftwood.peer.tls;

import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import io.raftwood.peer.NodeAddress;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** The node at the other end of a connection, which its certificate has proved. */
public final class BoundPeer {
  private static final AttributeKey<BoundPeer> KEY = AttributeKey.valueOf("raftwood-node");

  private final String name;
  private final long certifiedFrom;
  private final PeerTls tls;

  private BoundPeer(String name, X509Certificate certificate, PeerTls tls) {
    this.name = name;
    this.certifiedFrom = PeerTls.begin(certificate);
    this.tls = tls;
  }

  /** The peer of {@code channel}; empty on a plain connection. */
  public static Optional<BoundPeer> of(Channel channel) {
    return Optional.ofNullable(channel.attr(KEY).get());
  }

  static void bind(Channel channel, String name, X509Certificate certificate, PeerTls tls) {
    BoundPeer peer = new BoundPeer(name, certificate, tls);
    channel.attr(KEY).set(peer);
    // A node that only replies sends no request at which a revocation would be noticed.
    Runnable check =
        () -> {
          if (!peer.mayAsk(Optional.empty())) {
            channel.close();
          }
        };
    Future<?> checks = channel.eventLoop().scheduleWithFixedDelay(check, 1, 1, TimeUnit.SECONDS);
    channel.closeFuture().addListener(closed -> checks.cancel(false));
  }

  public String name() {
    return name;
  }

  /**
   * Whether it may ask something now: since it connected it may have been removed, or its
   * certificate revoked, or it may speak in the name of another node. What it may not do is logged.
   *
   * @param claimed the Raft address that the message gives as its sender's, if it gives one
   */
  public boolean mayAsk(Optional<String> claimed) {
    Optional<NodeAddress> own = tls.names().address(name);
    if (own.isEmpty() && (claimed.isPresent() || tls.names().epoch() > 0)) {
      return refuse(PeerTls.NO_MEMBER);
    }
    if (tls.revoked(name, certifiedFrom)) {
      return refuse(PeerTls.REVOKED);
    }
    if (claimed.isPresent() && !claimed.equals(own.map(NodeAddress::toString))) {
      return refuse("it sent a message as " + claimed.get() + ", and is at " + own.get());
    }
    return true;
  }

  /** Logs {@code why}; always false. */
  boolean refuse(String why) {
    tls.refusals().tell(name, "refused node '" + name + "': " + why);
    return false;
  }
}
