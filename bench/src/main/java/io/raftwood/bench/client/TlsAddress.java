package io.raftwood.bench.client;

import java.net.InetSocketAddress;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** The address of a server that speaks TLS. */
public final class TlsAddress extends InetSocketAddress {
  private static final long serialVersionUID = 1L;

  private final transient Optional<SSLContext> context;

  /** Connecting needs a context, which {@link #with} can add later. */
  public TlsAddress(String host, int port, Optional<SSLContext> context) {
    super(host, port);
    this.context = context;
  }

  /** A copy that connects with {@code own}. */
  public TlsAddress with(SSLContext own) {
    return new TlsAddress(getHostString(), getPort(), Optional.of(own));
  }

  SSLContext context() {
    return context.orElseThrow();
  }
}
