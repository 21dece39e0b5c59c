package io.raftwood.server.client;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.PercentEncoder;
import java.net.InetSocketAddress;

/**
 * A change, an attempt at one, or a denial of access, for the {@link AuditLog}.
 *
 * @param user empty unless the client has proved its name, or has failed to log in as this user
 * @param details {@linkplain #field fields}; never a password, a key or a value, but a tree's name
 * @param refused whether it is certain that nothing has changed
 * @param before the log positions just before a flush or drop, as {@code backup save --at} takes
 *     them; or empty
 */
public record AuditEvent(
    String user,
    InetSocketAddress client,
    String action,
    String details,
    String outcome,
    boolean refused,
    String before) {
  private static final int VALUE_BYTES_MAX = 256;
  private static final PercentEncoder ENCODER = PercentEncoder.reserving("%=\"\\");

  /** Wrong credentials. Pass no name that is not a user's: it may be a misplaced password. */
  public static AuditEvent failedLogin(String user, InetSocketAddress client, Outcome outcome) {
    return new AuditEvent(user, client, "login", "", outcome.token(), true, "");
  }

  /** A Redis command or HTTP route for which the client lacks a login or a right. */
  public static AuditEvent denied(
      String user, InetSocketAddress client, String command, Outcome outcome) {
    String details = field("command", Bytes.utf8(command));
    return new AuditEvent(user, client, "denied", details, outcome.token(), true, "");
  }

  /**
   * A space and {@code name=value}. Percent-encoding keeps a value from forging a field or a line.
   */
  public static String field(String name, Bytes value) {
    String shown = ENCODER.encode(value.slice(0, Math.min(value.length(), VALUE_BYTES_MAX)));
    return " " + name + "=" + shown + (value.length() > VALUE_BYTES_MAX ? "..." : "");
  }

  /** What its repetitions have in common. Refusals are alike whatever they ask for. */
  String kind() {
    return text(refused ? "" : details);
  }

  String line() {
    return text(details)
        + " port="
        + client.getPort()
        + (before.isEmpty() ? "" : " before=" + before);
  }

  private String text(String shown) {
    return "action=%s%s outcome=%s%s address=%s"
        .formatted(
            action,
            shown,
            outcome,
            field("user", Bytes.utf8(user)),
            client.getAddress().getHostAddress());
  }
}
