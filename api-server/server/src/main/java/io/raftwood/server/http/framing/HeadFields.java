package io.raftwood.server.http.framing;

import io.raftwood.server.http.framing.BadFramingException.Kind;
import java.nio.ByteBuffer;
import java.util.Optional;

/** The headers that determine a request's framing and host, and those that Undertow alters. */
final class HeadFields {
  /** Any number with this many digits fits in a {@code long}. */
  private static final int LENGTH_DIGITS_MAX = 18;

  private int hostBegin;
  private int hostEnd;
  private boolean chunked;
  private long length;
  private boolean part;
  private Optional<String> idempotencyKey = Optional.empty();
  private boolean resemblesKey;
  private String host = "";
  private final BrowserFields browser = new BrowserFields();

  /** Resets the fields for the next head. */
  void forget() {
    hostBegin = 0;
    hostEnd = 0;
    chunked = false;
    length = -1;
    part = false;
    idempotencyKey = Optional.empty();
    resemblesKey = false;
    host = "";
    browser.forget();
  }

  /** Records the header that begins at {@code from}, if it is one that this class tracks. */
  void take(ByteBuffer bytes, int from, int colon, int valueEnd) throws BadFramingException {
    browser.take(bytes, from, colon, valueEnd);
    resemblesKey |= colon - from >= "idempotentkey".length() && beginsLikeKey(bytes, from);
    switch (colon - from) {
      case 4:
        if (is("host", bytes, from)) {
          takeHost(value(bytes, colon, valueEnd), colon + 1, valueEnd);
        }
        break;
      case 13:
        part |= is("content-range", bytes, from);
        break;
      case 14:
        if (is("content-length", bytes, from)) {
          takeLength(value(bytes, colon, valueEnd));
        }
        break;
      case 15:
        if (is("idempotency-key", bytes, from)) {
          takeKey(value(bytes, colon, valueEnd));
        }
        break;
      case 17:
        if (is("transfer-encoding", bytes, from)) {
          takeCoding(value(bytes, colon, valueEnd));
        }
        break;
      default:
        break;
    }
  }

  /** The name may have {@code X} or {@code X-} in front. */
  private static boolean beginsLikeKey(ByteBuffer bytes, int from) {
    return is("idem", bytes, from) || is("idem", bytes, from + 1) || is("idem", bytes, from + 2);
  }

  /** Whether the header at {@code from} is called {@code name}, which has as many letters. */
  static boolean is(String name, ByteBuffer bytes, int from) {
    for (int i = 0; i < name.length(); i++) {
      // Setting this bit lowercases an ASCII letter and leaves a hyphen unchanged.
      if ((bytes.get(from + i) | 0x20) != name.charAt(i)) {
        return false;
      }
    }
    return true;
  }

  /** A header's trimmed value; the line breaks of a folded one become spaces. */
  static String value(ByteBuffer bytes, int colon, int valueEnd) {
    return Characters.text(bytes, colon + 1, valueEnd).replace("\r\n", "  ").trim();
  }

  private void takeHost(String value, int from, int to) throws BadFramingException {
    if (hostBegin != 0 || !HostField.isValid(value)) {
      throw BadFramingException.malformed("Host");
    }
    host = value;
    hostBegin = from;
    hostEnd = to;
  }

  private void takeLength(String value) throws BadFramingException {
    boolean number = !value.isEmpty() && value.length() <= LENGTH_DIGITS_MAX;
    for (int i = 0; i < value.length() && number; i++) {
      number = value.charAt(i) >= '0' && value.charAt(i) <= '9';
    }
    if (length >= 0 || !number) {
      throw BadFramingException.malformed("Content-Length");
    }
    length = Long.parseLong(value);
  }

  private void takeCoding(String value) throws BadFramingException {
    if (chunked || !value.equalsIgnoreCase("chunked")) {
      // Any other framing is a guess, and a proxy in front of us may guess otherwise.
      throw new BadFramingException(Kind.CODING, "");
    }
    chunked = true;
  }

  private void takeKey(String value) throws BadFramingException {
    if (idempotencyKey.isPresent() && !idempotencyKey.get().equals(value)) {
      throw BadFramingException.malformed("Idempotency-Key");
    }
    idempotencyKey = Optional.of(value);
  }

  /**
   * Checks the headers against each other.
   *
   * @param older whether the request is of HTTP/1.0, which knows neither chunks nor hosts
   * @param puts whether the method is {@code PUT}
   */
  void check(boolean older, boolean puts) throws BadFramingException {
    if (!older && hostBegin == 0) {
      throw BadFramingException.malformed("Host");
    }
    if (chunked && length >= 0) {
      throw BadFramingException.malformed("Content-Length");
    }
    if (chunked && older) {
      throw BadFramingException.malformed("Transfer-Encoding");
    }
    if (part && puts) {
      // The partial body would be stored as the whole value.
      throw BadFramingException.malformed("Content-Range");
    }
  }

  /** Empties the value of {@code Host}. */
  void hideHost(ByteBuffer bytes) {
    for (int at = hostBegin; at < hostEnd; at++) {
      bytes.put(at, (byte) ' ');
    }
  }

  /** The value of {@code Idempotency-Key}, with inner whitespace preserved. */
  Optional<String> idempotencyKey() {
    return idempotencyKey;
  }

  /** Whether there is no {@code Idempotency-Key}, but a header whose name begins like it. */
  boolean mayMisspellKey() {
    return resemblesKey && idempotencyKey.isEmpty();
  }

  /** The browser's metadata; empty if a program sent the request. */
  Optional<FetchMetadata> browser() {
    return browser.marks(host);
  }

  /** Whether a chunked body follows. */
  boolean isChunked() {
    return chunked;
  }

  /** Bytes of the body that follows, unless it is chunked. */
  long bodyBytes() {
    return Math.max(0, length);
  }
}
