package io.raftwood.server.http.framing;

/** The value of {@code Host}, and the authority of a target in absolute form. */
final class HostField {
  private static final int PORT_MAX = 65_535;
  private static final String NAME_MARKS = "-._~%!$&'()*+,;=";

  private HostField() {}

  /** Whether {@code text} is a name or an address, and a port or none behind it; may be empty. */
  static boolean isValid(String text) {
    int hostEnd = text.startsWith("[") ? text.indexOf(']') + 1 : nameEnd(text);
    boolean address = text.startsWith("[") && isAddress(text, hostEnd - 1);
    boolean host = address || !text.startsWith("[");
    return host && isPort(text, hostEnd);
  }

  private static int nameEnd(String text) {
    int at = 0;
    while (at < text.length() && isNameCharacter(text.charAt(at))) {
      at++;
    }
    return at;
  }

  private static boolean isNameCharacter(char next) {
    return next >= 'a' && next <= 'z'
        || next >= '0' && next <= '9'
        || next >= 'A' && next <= 'Z'
        || NAME_MARKS.indexOf(next) >= 0;
  }

  /** Accepts an IPv6 or IPvFuture literal. */
  private static boolean isAddress(String text, int end) {
    boolean valid = end > 1;
    for (int at = 1; at < end; at++) {
      valid &= isNameCharacter(text.charAt(at)) || text.charAt(at) == ':';
    }
    return valid;
  }

  /** A colon may stand there without a port. */
  private static boolean isPort(String text, int from) {
    if (from == text.length()) {
      return true;
    }
    int port = 0;
    for (int at = from + 1; at < text.length() && port <= PORT_MAX; at++) {
      int digit = text.charAt(at) - '0';
      port = digit >= 0 && digit <= 9 ? 10 * port + digit : PORT_MAX + 1;
    }
    return text.charAt(from) == ':' && port <= PORT_MAX;
  }
}
