package io.raftwood.client.transport;

import javax.net.ssl.SSLSocketFactory;

/** How a client speaks TLS, and the advice that it adds to the messages of failed handshakes. */
public interface Tls {
  /** Always one instance, since the JDK pools connections by socket factory. */
  SSLSocketFactory sockets();

  /** Follows the message that a node speaks only HTTPS. */
  default String adviceOnHttps() {
    return "";
  }

  /** Follows the message that a node has rejected the handshake. */
  default String adviceOnRejection() {
    return "";
  }

  /** Ends the sentence "the node's certificate was not issued by". */
  default String trustedIssuers() {
    return "a CA that the SSLContext trusts";
  }
}
