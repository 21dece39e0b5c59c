package io.raftwood.server.client.access;

import io.raftwood.bytes.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The credentials in a Basic {@code Authorization} header.
 *
 * @param name the user's name, one character for each byte
 * @param password its bytes
 */
public record BasicCredentials(String name, Bytes password) {
  private static final String SCHEME = "basic ";
  private static final int LENGTH_MAX = 1024;
  private static final Pattern DIGITS = Pattern.compile("[0-9]+");

  /** The header for these credentials; {@code name} has no colon. */
  static String header(String name, Bytes password) {
    // A longer password is not copied: this much already makes a header that parse rejects.
    Bytes kept = password.slice(0, Math.min(password.length(), LENGTH_MAX));
    Bytes pair = Bytes.utf8(name + ":").concat(kept);
    return SCHEME + Base64.getEncoder().encodeToString(pair.unsafeArray());
  }

  /** Reads a header; empty when it is of another scheme or malformed. */
  public static Optional<BasicCredentials> parse(String header) {
    boolean basic =
        header.length() <= LENGTH_MAX && header.regionMatches(true, 0, SCHEME, 0, SCHEME.length());
    if (!basic) {
      return Optional.empty();
    }
    byte[] pair;
    try {
      pair = Base64.getDecoder().decode(header.substring(SCHEME.length()).strip());
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
    int colon = 0;
    while (colon < pair.length && pair[colon] != ':') {
      colon++;
    }
    if (colon == pair.length) {
      return Optional.empty();
    }
    return Optional.of(
        new BasicCredentials(
            new String(pair, 0, colon, StandardCharsets.ISO_8859_1),
            Bytes.wrap(Arrays.copyOfRange(pair, colon + 1, pair.length))));
  }

  /** The digits at the end of a name such as {@code shop+3}. No user's name has a plus sign. */
  public Optional<String> database() {
    int plus = name.lastIndexOf('+');
    return plus < 0
        ? Optional.empty()
        : Optional.of(name.substring(plus + 1)).filter(DIGITS.asMatchPredicate());
  }

  /** The header for the user of credentials that have a {@link #database}. */
  public String headerWithoutDatabase() {
    return header(name.substring(0, name.lastIndexOf('+')), password);
  }

  /** Hides the name and the password. */
  @Override
  public String toString() {
    return "BasicCredentials[...]";
  }
}
