package io.raftwood.redis.syntax;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.script.Script;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A known script by which client libraries release or extend a lock: it changes the key if that
 * holds the owner's token. Below the feature level of Lua, scripts are not run but recognised,
 * whatever their spaces, quotes, comments and capitals.
 */
public enum LockScript {
  /** Deletes the key. */
  RELEASE,
  /** Sets the TTL in seconds. */
  SECONDS,
  /** Sets the TTL in milliseconds. */
  MILLIS,
  /** Adds milliseconds to the TTL, or sets it if a further argument is not 0, as redis-py does. */
  MORE_MILLIS;

  /** No lock's script is longer. */
  private static final int BYTES_MAX = 4096;

  /** An unfinished comment takes the rest of the text, so that the rest is searched only once. */
  private static final Pattern COMMENT =
      Pattern.compile("--\\[\\[(?s:.*?)(?:\\]\\]|(\\z))|--[^\\n]*");

  private static final Pattern TOKEN = Pattern.compile("\\w+|\"[^\"]*\"|[~=]=|[^\\s;]");
  private static final Bytes ADD = Bytes.utf8("0");
  private static final Map<String, LockScript> BY_DIGEST = known();

  /** What the script {@code text} does; empty if it is not known. */
  public static Optional<LockScript> of(Bytes text) {
    if (text.length() > BYTES_MAX) {
      return Optional.empty();
    }
    String lower =
        new String(text.unsafeArray(), StandardCharsets.ISO_8859_1).toLowerCase(Locale.ROOT);
    return Optional.ofNullable(BY_DIGEST.get(digest(Bytes.utf8(plain(lower)))));
  }

  /** The name by which clients call the script {@code text} again: its SHA-1. */
  public static String digest(Bytes text) {
    return Script.sha1(text).toHex();
  }

  private static String plain(String text) {
    // An unfinished comment is a syntax error: it leaves a token that no known script has.
    String uncommented =
        COMMENT.matcher(text).replaceAll(c -> c.group(1) == null ? " " : "?").replace('\'', '"');
    return TOKEN
        .matcher(uncommented)
        .results()
        .map(MatchResult::group)
        .collect(Collectors.joining(" "));
  }

  private static Map<String, LockScript> known() {
    Map<String, LockScript> known = new HashMap<>();
    // redis-py's scripts use local variables, so they are listed by digest.
    known.put("44e6da682cb0660a56fbf17f593ea4daf70a7f8c", RELEASE);
    known.put("eb4d43e5b6542dad2563a065a6a945eba2e57b7d", MILLIS);
    known.put("1d63bd178f88af4344c0507357f292aa4905da25", MORE_MILLIS);
    known.put("5bdd5cb13615e776b386c6b96f4805e772011b71", MORE_MILLIS);
    addAll(known, "redis.call('del', keys[1])", RELEASE);
    addAll(known, "redis.call('unlink', keys[1])", RELEASE);
    addAll(known, "redis.call('expire', keys[1], argv[2])", SECONDS);
    addAll(known, "redis.call('pexpire', keys[1], argv[2])", MILLIS);
    return known;
  }

  /** Adds the usual spellings of "if the owner matches, apply {@code change}". */
  private static void addAll(Map<String, LockScript> known, String change, LockScript script) {
    String value = "redis.call('get', keys[1])";
    for (String done : List.of("return " + change, change + " return 1")) {
      for (String same : List.of(value + " == argv[1]", "(" + value + " == argv[1])")) {
        add(known, "if " + same + " then " + done + " else return 0 end", script);
        add(known, "if " + same + " then " + done + " end return 0", script);
      }
      add(known, "if " + value + " ~= argv[1] then return 0 end " + done, script);
    }
  }

  private static void add(Map<String, LockScript> known, String text, LockScript script) {
    known.put(digest(Bytes.utf8(plain(text))), script);
  }

  /**
   * The call that the script makes of a key that has the owner's value; empty if it makes none.
   *
   * @param expiryMillis when the key expires; below 0 if it does not
   * @param arguments the owner's value first
   * @throws RedisSyntaxException when an argument is missing or no number
   */
  public Optional<RedisCommand> change(Bytes key, long expiryMillis, List<Bytes> arguments) {
    if (this == RELEASE) {
      return call("del", key);
    }
    if (arguments.size() < 2) {
      throw RedisSyntaxException.of("the script needs a time as its second argument");
    }
    Bytes time = arguments.get(1);
    if (this == SECONDS) {
      return call("expire", key, time);
    }
    if (this == MILLIS) {
      return call("pexpire", key, time);
    }
    if (expiryMillis < 0) {
      return Optional.empty();
    }
    if (arguments.size() > 2 && !arguments.get(2).equals(ADD)) {
      return call("pexpire", key, time);
    }
    long more = Arguments.number(time);
    if (more > Long.MAX_VALUE - expiryMillis) {
      throw RedisSyntaxException.of("invalid expire time in 'pexpire' command");
    }
    return call("pexpireat", key, Bytes.utf8(Long.toString(expiryMillis + more)));
  }

  private static Optional<RedisCommand> call(String name, Bytes... arguments) {
    return RedisSyntax.read(
        Stream.concat(Stream.of(Bytes.utf8(name)), Stream.of(arguments)).toList());
  }
}
