package io.raftwood.cli.transfer.source;

import io.raftwood.cli.command.CommandFailedException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address of a Redis server: {@code redis://user@host:6379/0}.
 *
 * @param encrypted whether it speaks TLS
 */
public record RedisAddress(
    boolean encrypted, Optional<String> user, String host, int port, int database) {
  private static final Pattern SCHEME = Pattern.compile("[a-zA-Z][a-zA-Z0-9+-]*://");
  private static final Pattern PASSWORD = Pattern.compile("://.*:.*@");
  private static final Pattern FORM =
      Pattern.compile(
          "(?i)(redis|valkey)(?<tls>s)?://((?<user>([^:/@%]|%[0-9a-f]{2}){1,256})@)?"
              + "(?<host>[\\w.-]+|\\[[0-9a-f:.]+])(:(?<port>\\d{1,5}))?(/(?<database>\\d{1,9})?)?");
  private static final int PORT_MAX = 65_535;

  /** Whether {@code text} is meant as an address, and not as a file. */
  public static boolean isMeant(String text) {
    return SCHEME.matcher(text).lookingAt();
  }

  /**
   * Reads {@code text}.
   *
   * @throws CommandFailedException (usage) that does not quote it, for it may hold a password
   */
  public static RedisAddress of(String text) {
    if (PASSWORD.matcher(text).find()) {
      throw CommandFailedException.usage(
          "a password in the address is visible to other users: " + SourceOptions.PASSWORD_ADVICE);
    }
    Matcher parts = FORM.matcher(text);
    int port = parts.matches() ? number(parts, "port", 6379) : 0;
    if (port < 1 || port > PORT_MAX) {
      throw CommandFailedException.usage(
          "the address is not redis://[USER@]HOST[:PORT][/DATABASE], or rediss:// for TLS");
    }
    return new RedisAddress(
        parts.group("tls") != null,
        Optional.ofNullable(parts.group("user"))
            .map(user -> URLDecoder.decode(user.replace("+", "%2B"), StandardCharsets.UTF_8)),
        parts.group("host"),
        port,
        number(parts, "database", 0));
  }

  private static int number(Matcher parts, String name, int otherwise) {
    return parts.group(name) == null ? otherwise : Integer.parseInt(parts.group(name));
  }

  /** Omits the user, since redis-cli takes a lone name before the {@code @} for a password. */
  @Override
  public String toString() {
    return (encrypted ? "rediss://" : "redis://") + host + ":" + port + "/" + database;
  }
}
