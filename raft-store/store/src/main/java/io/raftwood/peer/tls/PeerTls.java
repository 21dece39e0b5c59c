package io.raftwood.peer.tls;

import io.netty.channel.ChannelHandler;
import io.netty.handler.ssl.SslHandler;
import io.raftwood.concurrent.Daemons;
import io.raftwood.peer.NodeAddress;
import io.raftwood.peer.RefusalLog;
import io.raftwood.peer.identity.Succession;
import io.raftwood.tls.CertificateNames;
import io.raftwood.tls.OpenConnections;
import io.raftwood.tls.TlsIdentity;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * TLS between nodes: the first network handlers of each connection, and their authentication rules.
 * Thread-safe.
 */
public final class PeerTls {
  static final String NO_MEMBER =
      "the cluster map does not list it: it was removed, or has to be added with"
          + " 'raftwood admin nodes add'";

  static final String REVOKED =
      "its certificate was revoked with 'raftwood admin nodes revoke-certificates'";

  private static final Logger LOG = LoggerFactory.getLogger(PeerTls.class);

  /** Signatures take milliseconds, which must not delay established connections. */
  private static final ExecutorService HANDSHAKES = handshakes();

  private final TlsMigrationStage pass;
  private final SSLContext context;
  private final OpenConnections connections;
  private final String self;
  private final PeerNames names;
  private final RefusalLog refusals;
  private final UnauthenticatedConnections strangers = new UnauthenticatedConnections();
  private volatile LongConsumer unlisted = epoch -> {};
  private volatile Consumer<String> rejected = objection -> {};

  /**
   * TLS of the node called {@code self}.
   *
   * @param identity its certificate and the cluster's authority
   */
  public PeerTls(TlsMigrationStage pass, TlsIdentity identity, String self, PeerNames names) {
    this(pass, identity.context(), identity.connections(), self, names, LOG::warn);
  }

  /** Takes the parts of an identity separately; refusals go to {@code log}. */
  public PeerTls(
      TlsMigrationStage pass,
      SSLContext context,
      OpenConnections connections,
      String self,
      PeerNames names,
      Consumer<String> log) {
    this.pass = pass;
    this.context = context;
    this.connections = connections;
    this.self = self;
    this.names = names;
    refusals = new RefusalLog(System::nanoTime, log);
  }

  /** How far this node is on the way to TLS only. */
  public TlsMigrationStage pass() {
    return pass;
  }

  /**
   * Is told when another node refuses this one because its cluster map does not list it; with that
   * map's epoch. On a network thread.
   */
  public void onUnlisted(LongConsumer listener) {
    unlisted = listener;
  }

  /** Is told the objection of a trusted node that this one has dialed. On a network thread. */
  public void onRejected(Consumer<String> listener) {
    rejected = listener;
  }

  /** The first handlers of an inbound connection. */
  public List<ChannelHandler> accepting() {
    return List.of(new PlainOrTls(this));
  }

  /** The first handlers of an outbound connection. */
  public List<ChannelHandler> dialing() {
    if (!pass.dialsTls()) {
      return List.of();
    }
    OutboundHandshake greeting = new OutboundHandshake(this);
    return List.of(newHandler(true), greeting, new HandshakeConnect(greeting));
  }

  SslHandler newHandler(boolean client) {
    // Without the other side's address no session is resumed: each connection proves itself anew.
    SSLEngine engine = context.createSSLEngine();
    engine.setUseClientMode(client);
    if (!client) {
      engine.setNeedClientAuth(true);
    }
    SslHandler handler = new SslHandler(engine, HANDSHAKES);
    // The peer handshake has a timeout that includes TLS.
    handler.setHandshakeTimeoutMillis(0);
    return handler;
  }

  OpenConnections connections() {
    return connections;
  }

  PeerNames names() {
    return names;
  }

  RefusalLog refusals() {
    return refusals;
  }

  UnauthenticatedConnections strangers() {
    return strangers;
  }

  void rejected(String objection) {
    rejected.accept(objection);
  }

  void unlisted(long epoch) {
    unlisted.accept(epoch);
  }

  /**
   * Whether the authenticated owner of {@code certificate} is the expected node.
   *
   * @param dialed the Raft address at which it replied, if this node made the connection
   */
  PeerVerdict judge(X509Certificate certificate, Optional<NodeAddress> dialed) {
    Optional<String> node = CertificateNames.node(certificate);
    if (node.isEmpty()) {
      return PeerVerdict.refusal("its certificate is not a node certificate");
    }
    String name = node.get();
    if (name.equals(self)) {
      return PeerVerdict.refusal(
          "its certificate is that of node '" + self + "', which is this node");
    }
    Optional<NodeAddress> known = names.address(name);
    if (known.isEmpty() && names.epoch() > 0) {
      return new PeerVerdict(NO_MEMBER + Succession.claim(names.predecessors()), names.epoch());
    }
    if (revoked(name, begin(certificate))) {
      return PeerVerdict.refusal(REVOKED);
    }
    return dialed.map(address -> judge(name, known, address)).orElse(PeerVerdict.WELCOME);
  }

  /** When {@code certificate} begins to be valid, in seconds since 1970. */
  static long begin(X509Certificate certificate) {
    return certificate.getNotBefore().toInstant().getEpochSecond();
  }

  /** Whether a certificate of the node called {@code name} that begins then was revoked. */
  boolean revoked(String name, long begin) {
    return begin < names.certificatesFrom(name);
  }

  private PeerVerdict judge(String name, Optional<NodeAddress> known, NodeAddress dialed) {
    Optional<String> meant = names.name(dialed);
    if (meant.isPresent() && !meant.get().equals(name)) {
      return PeerVerdict.refusal(
          "it is node '" + name + "', but '" + meant.get() + "' was expected");
    }
    if (known.isPresent() && !known.get().equals(dialed)) {
      return PeerVerdict.refusal("it is node '" + name + "', which should be at " + known.get());
    }
    return PeerVerdict.WELCOME;
  }

  /** The host alone, for logs: the port of an inbound connection means nothing to an operator. */
  static String host(InetSocketAddress remote) {
    return remote == null ? "a closed connection" : remote.getAddress().getHostAddress();
  }

  private static ExecutorService handshakes() {
    return Daemons.pool("peer-handshake", 2, new LinkedBlockingQueue<>());
  }
}
