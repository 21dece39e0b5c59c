package io.raftwood.client.transport;

/**
 * A node's endpoint as a user writes it: {@code host:port}, {@code http://host:port} or {@code
 * https://host:port}.
 */
public final class NodeUrl {
  private static final String PLAIN = "http://";
  public static final String ENCRYPTED = "https://";

  private NodeUrl() {}

  /** Whether {@code endpoint} speaks TLS. */
  public static boolean isEncrypted(String endpoint) {
    return endpoint.startsWith(ENCRYPTED);
  }

  /** The URL of {@code uri} at {@code endpoint}. */
  public static String of(String endpoint, String uri) {
    return (isEncrypted(endpoint) ? ENCRYPTED : PLAIN) + bare(endpoint) + uri;
  }

  /** {@code endpoint} as {@code host:port}. */
  public static String bare(String endpoint) {
    String behind =
        isEncrypted(endpoint)
            ? endpoint.substring(ENCRYPTED.length())
            : endpoint.startsWith(PLAIN) ? endpoint.substring(PLAIN.length()) : endpoint;
    return behind.endsWith("/") ? behind.substring(0, behind.length() - 1) : behind;
  }
}
