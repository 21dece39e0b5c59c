package io.raftwood.server.http.access;

import io.raftwood.server.client.Outcome;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.RequestHead;
import io.raftwood.server.http.framing.FetchMetadata;
import io.undertow.server.HttpServerExchange;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The guard against cross-site requests and DNS rebinding. A page can make its browser call any
 * address, and an image is enough for a delete; it can also read the responses if its own host name
 * resolves to the node. Requests of other programs pass after one check. Immutable, thread-safe.
 */
public final class CrossSiteGuard {
  /** {@code Sec-Fetch-Site} values for the node's own page and for a URL that the user typed. */
  private static final Set<String> OWN_SITES = Set.of("same-origin", "none");

  private static final String LOCAL = "localhost";

  private final Set<String> names;
  private final boolean authentication;

  /**
   * Serves browsers under {@code names}, addresses and {@code localhost}.
   *
   * @param authentication whether clients have to authenticate
   */
  public CrossSiteGuard(Set<String> names, boolean authentication) {
    this.authentication = authentication;
    this.names =
        names.stream()
            .map(CrossSiteGuard::plain)
            .filter(name -> !isLocalOrAddress(name))
            .collect(Collectors.toUnmodifiableSet());
  }

  /** Why the request is refused, or empty. */
  public Optional<Reply> refusal(HttpServerExchange exchange) {
    Optional<FetchMetadata> browser = RequestHead.conduit(exchange).browser();
    return browser.isEmpty()
        ? Optional.empty()
        : refusal(browser.get(), isFromThisMachine(exchange));
  }

  Optional<Reply> refusal(FetchMetadata marks, boolean local) {
    boolean unsure = marks.site().isEmpty() && marks.origin().isEmpty();
    if (unsure && !local && authentication) {
      // The client may be a program, and a page under another name has no password. Without
      // passwords the source proves nothing: a container sees its host's browser as a remote one.
      return Optional.empty();
    }
    if (isForeign(marks)) {
      return Optional.of(Reply.of(Outcome.FOREIGN_PAGE));
    }
    String host = host(marks.host());
    return isLocalOrAddress(host) || names.contains(host)
        ? Optional.empty()
        : Optional.of(Reply.of(Outcome.UNKNOWN_HOST, host.isEmpty() ? "none" : host));
  }

  /** Ignores proxy headers: a page can set them. */
  private static boolean isFromThisMachine(HttpServerExchange exchange) {
    return AccessControl.isOwn(
        exchange.getSourceAddress().getAddress(), exchange.getDestinationAddress().getAddress());
  }

  private boolean isForeign(FetchMetadata marks) {
    if (!marks.site().isEmpty()) {
      return !OWN_SITES.contains(marks.site());
    }
    if (marks.origin().isEmpty()) {
      return false;
    }
    int scheme = marks.origin().indexOf("://");
    String authority = scheme < 0 ? "" : marks.origin().substring(scheme + 3);
    // A proxy may have put another name into Host.
    return !authority.equalsIgnoreCase(marks.host()) && !names.contains(host(authority));
  }

  /** The normalized host of {@code authority}, without the port. */
  private static String host(String authority) {
    int colon = authority.startsWith("[") ? authority.length() : authority.indexOf(':');
    return plain(colon < 0 ? authority : authority.substring(0, colon));
  }

  private static String plain(String name) {
    String small = name.toLowerCase(Locale.ROOT);
    return small.endsWith(".") ? small.substring(0, small.length() - 1) : small;
  }

  /** These hosts need no DNS lookup, so a page cannot rebind them to this node. */
  private static boolean isLocalOrAddress(String host) {
    boolean number = !host.isEmpty() && host.chars().allMatch(next -> next == '.' || isDigit(next));
    return number || host.startsWith("[") || host.equals(LOCAL);
  }

  private static boolean isDigit(int next) {
    return next >= '0' && next <= '9';
  }
}
