package io.raftwood.server.http.framing;

import io.raftwood.server.http.framing.BadFramingException.Kind;
import java.nio.ByteBuffer;
import java.util.Optional;

/** The headers that say where a request ends and whom it is for, and those that Undertow alters. */
final class HeadFields {
  /** So many digits are a number of 64 bits in any case. */
  private static final int LENGTH_DIGITS_MAX = 18;

  private int hostBegin;
  private int hostEnd;
  private boolean chunked;
  private long length;
  private boolean part;
  private Optional<String> idempotencyKey = Optional.empty();
  private String host = "";
  private final BrowserFields browser = new BrowserFields();

  /** Another head comes. */
  void forget() {
    hostBegin = 0;
    hostEnd = 0;
    chunked = false;
    length = -1;
    part = false;
    idempotencyKey = Optional.empty();
    host = "";
    browser.forget();
  }

  /** Takes the header that begins at {@code from}, if it is one of those. */
  void take(ByteBuffer bytes, int from, int colon, int valueEnd) throws BadFramingException {
    browser.take(bytes, from, colon, valueEnd);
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

  /** Whether the header at {@code from} is called {@code name}, which has as many letters. */
  static boolean is(String name, ByteBuffer bytes, int from) {
    for (int i = 0; i < name.length(); i++) {
      // In ASCII a capital letter becomes a small one by this, and a hyphen stays.
      if ((bytes.get(from + i) | 0x20) != name.charAt(i)) {
        return false;
      }
    }
    return true;
  }

  /** A value that goes on in the next line has blanks there. */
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
   * Checks them together.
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
      // It would be stored as the whole.
      throw BadFramingException.malformed("Content-Range");
    }
  }

  /** Empties the value of {@code Host}. */
  void hideHost(ByteBuffer bytes) {
    for (int at = hostBegin; at < hostEnd; at++) {
      bytes.put(at, (byte) ' ');
    }
  }

  /** What {@code Idempotency-Key} says, every blank within it included. */
  Optional<String> idempotencyKey() {
    return idempotencyKey;
  }

  /** What a browser says of the request; empty if a program sent it. */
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
