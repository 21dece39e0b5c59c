package io.raftwood.server.http.framing;

import io.raftwood.server.http.framing.BadFramingException.Kind;
import java.nio.ByteBuffer;

/**
 * A scanner that validates a request's head in place, and keeps what Undertow would alter or
 * misread. Scanning changes no byte, so an incomplete head can be scanned again.
 */
final class HeadScanner {
  private static final int NOT_WHOLE = -1;
  private static final int METHOD_BYTES_MAX = 32;
  private static final int DETAIL_MAX = 64;
  private static final String VERSION = "HTTP/";

  private final int bytesMax;
  private final int fieldsMax;
  private final HeadFields known = new HeadFields();
  private int begin;
  private int targetBegin;
  private int targetEnd;
  private int end;
  private int fields;
  private boolean older;
  private String target = "";

  /** Takes heads of at most {@code bytesMax} bytes and {@code fieldsMax} headers. */
  HeadScanner(int bytesMax, int fieldsMax) {
    this.bytesMax = bytesMax;
    this.fieldsMax = fieldsMax;
  }

  /**
   * Whether the bytes from {@code from} to {@code to} begin with a whole head.
   *
   * @throws BadFramingException if they cannot become one, however they go on
   */
  boolean scan(ByteBuffer bytes, int from, int to) throws BadFramingException {
    forget();
    begin = from;
    while (begin < to && isLineEnd(bytes.get(begin))) {
      begin++;
    }
    int at = requestLine(bytes, to);
    while (at != NOT_WHOLE && at < to && end == 0) {
      at = bytes.get(at) == '\r' ? last(bytes, at, to) : field(bytes, at, to);
    }
    checkSize((end == 0 ? to : end) - begin);
    if (end == 0) {
      return false;
    }
    target = Characters.text(bytes, targetBegin, targetEnd);
    known.check(older, isMethod("PUT", bytes));
    checkTarget(bytes);
    return true;
  }

  private void forget() {
    targetBegin = 0;
    targetEnd = 0;
    end = 0;
    fields = 0;
    older = false;
    target = "";
    known.forget();
  }

  /** Empty lines may stand before a request, and old clients send one behind a body. */
  static boolean isLineEnd(byte next) {
    return next == '\r' || next == '\n';
  }

  private int requestLine(ByteBuffer bytes, int to) throws BadFramingException {
    int at = tokenEnd(bytes, begin, to);
    if (at - begin > METHOD_BYTES_MAX) {
      throw BadFramingException.malformed("method");
    }
    if (at == to) {
      return NOT_WHOLE;
    }
    if (at == begin || bytes.get(at) != ' ') {
      throw BadFramingException.malformed("method");
    }
    targetBegin = at + 1;
    at = targetBegin;
    while (at < to && Characters.isOfTarget(bytes.get(at))) {
      at++;
    }
    if (at == to) {
      return NOT_WHOLE;
    }
    if (at == targetBegin || bytes.get(at) != ' ') {
      throw BadFramingException.malformed("target");
    }
    targetEnd = at;
    return version(bytes, at + 1, to);
  }

  private int version(ByteBuffer bytes, int from, int to) throws BadFramingException {
    int digits = from + VERSION.length();
    for (int at = from; at < Math.min(to, digits + 3); at++) {
      byte next = bytes.get(at);
      boolean right =
          at < digits
              ? next == VERSION.charAt(at - from)
              : at == digits + 1 ? next == '.' : isDigit(next);
      if (!right) {
        throw BadFramingException.malformed("version");
      }
    }
    if (to < digits + 3) {
      return NOT_WHOLE;
    }
    if (bytes.get(digits) != '1') {
      throw new BadFramingException(Kind.VERSION, "");
    }
    older = bytes.get(digits + 2) == '0';
    return lineEnd(bytes, digits + 3, to, "version");
  }

  private static boolean isDigit(byte next) {
    return next >= '0' && next <= '9';
  }

  private int last(ByteBuffer bytes, int at, int to) throws BadFramingException {
    int behind = lineEnd(bytes, at, to, "header");
    end = behind == NOT_WHOLE ? 0 : behind;
    return behind;
  }

  private static int lineEnd(ByteBuffer bytes, int at, int to, String part)
      throws BadFramingException {
    boolean wrong = at < to && bytes.get(at) != '\r' || at + 1 < to && bytes.get(at + 1) != '\n';
    if (wrong) {
      throw BadFramingException.malformed(part);
    }
    return at + 1 < to ? at + 2 : NOT_WHOLE;
  }

  private int field(ByteBuffer bytes, int from, int to) throws BadFramingException {
    int colon = tokenEnd(bytes, from, to);
    if (colon == to) {
      return NOT_WHOLE;
    }
    if (colon == from || bytes.get(colon) != ':') {
      throw BadFramingException.malformed("header");
    }
    int valueEnd = valueEnd(bytes, from, colon, to);
    if (valueEnd == NOT_WHOLE) {
      return NOT_WHOLE;
    }
    if (++fields > fieldsMax) {
      throw new BadFramingException(Kind.HEAD_TOO_LONG, fieldsMax + " headers at most");
    }
    known.take(bytes, from, colon, valueEnd);
    return valueEnd + 2;
  }

  /** Finds the end of a header value; a line that begins with whitespace continues it. */
  private static int valueEnd(ByteBuffer bytes, int from, int colon, int to)
      throws BadFramingException {
    int at = colon + 1;
    while (true) {
      while (at < to && Characters.isText(bytes.get(at))) {
        at++;
      }
      int next = lineEnd(bytes, at, to, name(bytes, from, colon));
      if (next == NOT_WHOLE || next == to) {
        return NOT_WHOLE;
      }
      if (bytes.get(next) != ' ' && bytes.get(next) != '\t') {
        return at;
      }
      at = next;
    }
  }

  private static String name(ByteBuffer bytes, int from, int colon) {
    return Characters.text(bytes, from, Math.min(colon, from + DETAIL_MAX));
  }

  private void checkSize(int size) throws BadFramingException {
    if (size <= bytesMax) {
      return;
    }
    boolean byTarget = targetEnd == 0 || targetEnd - begin > bytesMax;
    throw new BadFramingException(
        byTarget ? Kind.TARGET_TOO_LONG : Kind.HEAD_TOO_LONG,
        "request line and headers, " + bytesMax + " bytes at most");
  }

  private boolean isMethod(String method, ByteBuffer bytes) {
    boolean same = targetBegin - 1 - begin == method.length();
    for (int i = 0; i < method.length() && same; i++) {
      same = bytes.get(begin + i) == method.charAt(i);
    }
    return same;
  }

  private void checkTarget(ByteBuffer bytes) throws BadFramingException {
    boolean valid =
        target.startsWith("/")
            || target.equals("*") && isMethod("OPTIONS", bytes)
            || isAbsolute(target);
    if (!valid) {
      throw BadFramingException.malformed("target");
    }
  }

  private static boolean isAbsolute(String target) {
    int scheme = target.indexOf("://");
    int from = scheme + 3;
    int to = from;
    while (to < target.length() && "/?#".indexOf(target.charAt(to)) < 0) {
      to++;
    }
    return scheme > 0
        && Character.isLetter(target.charAt(0))
        && to > from
        && HostField.isValid(target.substring(from, to));
  }

  private static int tokenEnd(ByteBuffer bytes, int from, int to) {
    int at = from;
    while (at < to && Characters.isOfToken(bytes.get(at))) {
      at++;
    }
    return at;
  }

  /**
   * Replaces the target with a slash and blanks the host: both were parsed here, and Undertow would
   * spend a tenth of a get's time on them and reject some valid ones. Call once, for the last
   * complete head.
   *
   * @return where the head begins now
   */
  int disguise(ByteBuffer bytes) {
    int method = targetBegin - begin;
    int now = targetEnd - 1 - method;
    for (int i = method - 1; i >= 0; i--) {
      bytes.put(now + i, bytes.get(begin + i));
    }
    bytes.put(targetEnd - 1, (byte) '/');
    known.hideHost(bytes);
    return now;
  }

  /** The index after the last byte of the head. */
  int end() {
    return end;
  }

  /** The target as it came, one character for each byte. */
  String target() {
    return target;
  }

  /** The headers that are read here. */
  HeadFields known() {
    return known;
  }
}
