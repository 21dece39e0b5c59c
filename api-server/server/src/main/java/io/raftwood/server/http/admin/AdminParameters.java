package io.raftwood.server.http.admin;

import io.raftwood.bytes.NameRule;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.NumberText;
import io.raftwood.server.http.call.PercentCode;
import java.util.Optional;

/** Parameters of {@code admin/...}. Methods throw {@link RequestRefusedException}. */
final class AdminParameters {
  private AdminParameters() {}

  /** The percent-decoded value of {@code name}, never empty. */
  static String required(ApiExchange call, String name) {
    return optional(call, name)
        .orElseThrow(() -> new RequestRefusedException(Outcome.MISSING_PARAMETER, name));
  }

  /** The value of {@code node}: a well-formed node name, whether or not that node exists. */
  static String nodeName(ApiExchange call) {
    String name = required(call, "node");
    if (!NameRule.NODE.allows(name)) {
      throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, "node");
    }
    return name;
  }

  /** The percent-decoded value of {@code name}, if it is given and not empty. */
  static Optional<String> optional(ApiExchange call, String name) {
    return call.query()
        .first(name)
        .filter(raw -> !raw.isEmpty())
        .map(raw ->
            PercentCode.decode(raw)
                .orElseThrow(() -> new RequestRefusedException(Outcome.MALFORMED_PARAMETER, name))
                .toUtf8());
  }

  /** {@code true} or {@code false}, which is the default. */
  static boolean flag(ApiExchange call, String name) {
    String text = call.query().first(name).orElse("false");
    if (!text.equals("true") && !text.equals("false")) {
      throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, name);
    }
    return text.equals("true");
  }

  /** The id of a backup or a restore: 32 hexadecimal digits. */
  static String id(ApiExchange call, String name) {
    String text = required(call, name);
    if (!text.matches("[0-9a-f]{32}")) {
      throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, name);
    }
    return text;
  }

  /** A whole number within 0..{@code most}. */
  static long number(ApiExchange call, String name, long most) {
    String text = required(call, name);
    long value = NumberText.signed64(text).orElse(-1);
    if (value < 0 || value > most) {
      throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, name);
    }
    return value;
  }
}
