package io.raftwood.server.http.call;

import io.raftwood.bytes.Bytes;
import java.util.List;

/**
 * Writes parameters as a query string. Some are never decoded, such as the name of a cache hash, so
 * a batch must give them this form to mean what a single request means.
 */
public final class QueryText {
  private static final String DIGITS = "0123456789ABCDEF";

  private QueryText() {}

  /** Percent-encodes only the bytes that would otherwise be misread. */
  public static RawQuery of(List<Parameter> parameters) {
    StringBuilder text = new StringBuilder();
    for (Parameter parameter : parameters) {
      if (text.length() > 0) {
        text.append('&');
      }
      append(text, Bytes.utf8(parameter.name()));
      append(text.append('='), parameter.value());
    }
    return new RawQuery(text.toString());
  }

  private static void append(StringBuilder text, Bytes bytes) {
    for (int i = 0; i < bytes.length(); i++) {
      int next = bytes.at(i);
      boolean plain = next > ' ' && next < 0x7f && next != '%' && next != '&';
      if (plain) {
        text.append((char) next);
      } else {
        text.append('%').append(DIGITS.charAt(next >>> 4)).append(DIGITS.charAt(next & 0xf));
      }
    }
  }
}
