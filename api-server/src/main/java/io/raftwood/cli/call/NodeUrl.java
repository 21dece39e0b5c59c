package io.raftwood.cli.call;

import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.server.config.ConfigException;
import io.raftwood.server.config.Endpoint;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Where a node is, as a user writes it: {@code host:port}, {@code http://host:port} or {@code
 * https://host:port}.
 */
public final class NodeUrl {
  private static final String PLAIN = "http://";
  private static final String ENCRYPTED = "https://";

  private NodeUrl() {}

  /** Whether {@code endpoint} speaks TLS. */
  public static boolean isEncrypted(String endpoint) {
    return endpoint.startsWith(ENCRYPTED);
  }

  /** The address of {@code uri} there. */
  public static String of(String endpoint, String uri) {
    return (isEncrypted(endpoint) ? ENCRYPTED : PLAIN) + bare(endpoint) + uri;
  }

  /** {@code endpoint} as {@code host:port}. */
  static String bare(String endpoint) {
    String behind =
        isEncrypted(endpoint)
            ? endpoint.substring(ENCRYPTED.length())
            : endpoint.startsWith(PLAIN) ? endpoint.substring(PLAIN.length()) : endpoint;
    return behind.endsWith("/") ? behind.substring(0, behind.length() - 1) : behind;
  }

  /**
   * Host and port of {@code endpoint}.
   *
   * @throws CommandFailedException (usage) when it has another form
   */
  static Endpoint parse(String endpoint) {
    try {
      return Endpoint.parse(bare(endpoint));
    } catch (ConfigException e) {
      throw CommandFailedException.usage("--endpoints: " + e.getMessage());
    }
  }

  /**
   * Where to ask single nodes. The cluster knows their plain addresses only, so who asks over TLS
   * takes the same port at each host; a node on loopback is asked in the clear.
   *
   * @param given the endpoints of the command
   * @param addresses {@code host:port} by the nodes' names, as the cluster has them
   * @throws CommandFailedException (usage) when two nodes cannot be told apart
   */
  public static Map<String, String> ofNodes(List<String> given, Map<String, String> addresses) {
    List<Endpoint> encrypted =
        given.stream().filter(NodeUrl::isEncrypted).map(NodeUrl::parse).toList();
    if (encrypted.isEmpty()) {
      return addresses;
    }
    Map<String, String> urls = new LinkedHashMap<>();
    addresses.forEach((name, address) -> urls.put(name, like(encrypted, address)));
    requireDistinct(urls.values());
    return urls;
  }

  private static String like(List<Endpoint> encrypted, String address) {
    String host = parse(address).host();
    if (Endpoint.isLoopback(host)) {
      return address;
    }
    Endpoint same =
        encrypted.stream()
            .filter(one -> one.host().equals(host))
            .findFirst()
            .orElse(new Endpoint(host, encrypted.get(0).port()));
    return ENCRYPTED + same;
  }

  private static void requireDistinct(Collection<String> urls) {
    if (urls.stream().distinct().count() < urls.size()) {
      throw CommandFailedException.usage(
          "--endpoints: several nodes are on one host, and https:// does not tell them apart; run"
              + " the command on that host with http://");
    }
  }
}
