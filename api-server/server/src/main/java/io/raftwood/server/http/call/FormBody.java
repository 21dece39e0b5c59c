package io.raftwood.server.http.call;

import io.raftwood.kv.KvLimits;
import io.raftwood.memory.ByteBudget;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Forms as bodies: {@code name=value} pairs separated by {@code &}, percent-encoded. */
public final class FormBody {
  private static final String TYPE = "application/x-www-form-urlencoded";

  private FormBody() {}

  /**
   * The form in the body of {@code call}, one character for each byte.
   *
   * @throws RequestRefusedException when the request calls its body something else
   */
  public static String text(ApiExchange call) {
    Optional<String> type = call.header("Content-Type");
    boolean nothing = type.isEmpty() && call.body().isEmpty();
    if (!nothing && !type.map(FormBody::isForm).orElse(false)) {
      throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, "Content-Type");
    }
    // Parsing copies the body twice: as text, and as decoded names and values.
    if (call.body().length() > ByteBudget.SHORT_BYTES) {
      call.memory().add(2L * call.body().length());
    }
    return new String(call.body().unsafeArray(), StandardCharsets.ISO_8859_1);
  }

  /**
   * The parameters of the request line, and of the form in the body if there is one.
   *
   * @throws RequestRefusedException when the body is no form, or there are more than {@code most}
   */
  public static RawQuery parameters(ApiExchange call, int most) {
    if (call.body().isEmpty()) {
      return call.query();
    }
    // In a form a plus sign is a blank; in the request line it is itself.
    String form = text(call);
    long length = form.length();
    for (int at = form.indexOf('+'); at >= 0; at = form.indexOf('+', at + 1)) {
      length += 2;
    }
    if (length > KvLimits.VALUE_BYTES_MAX) {
      throw new RequestRefusedException(Outcome.TOO_LONG, "body");
    }
    RawQuery all = new RawQuery(call.query() + "&" + form.replace("+", "%20"));
    if (!all.isWithin(most)) {
      throw new RequestRefusedException(Outcome.TOO_LONG, "body");
    }
    return all;
  }

  private static boolean isForm(String type) {
    String[] parts = type.split(";", -1);
    boolean form = parts[0].strip().equalsIgnoreCase(TYPE);
    for (int i = 1; i < parts.length; i++) {
      String part = parts[i].strip().replace("\"", "");
      boolean charset = part.regionMatches(true, 0, "charset=", 0, 8);
      form &= !charset || part.substring(8).equalsIgnoreCase("utf-8");
    }
    return form;
  }
}
