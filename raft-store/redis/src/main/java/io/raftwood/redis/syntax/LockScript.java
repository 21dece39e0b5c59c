package io.raftwood.redis.syntax;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.script.Script;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Recognises the scripts by which client libraries release or extend a lock, whatever their spaces,
 * quotes, comments and capitals. Such a script changes its key if that holds the owner's token.
 */
public final class LockScript {
  /** No lock's script is longer. */
  private static final int BYTES_MAX = 4096;

  /** An unfinished comment takes the rest of the text, so that the rest is searched only once. */
  private static final Pattern COMMENT =
      Pattern.compile("--\\[\\[(?s:.*?)(?:\\]\\]|(\\z))|--[^\\n]*");

  private static final Pattern TOKEN = Pattern.compile("\\w+|\"[^\"]*\"|[~=]=|[^\\s;]");

  private static final Set<String> DIGESTS = known();

  private LockScript() {}

  public static boolean isKnown(Bytes text) {
    if (text.length() > BYTES_MAX) {
      return false;
    }
    String lower =
        new String(text.unsafeArray(), StandardCharsets.ISO_8859_1).toLowerCase(Locale.ROOT);
    return DIGESTS.contains(digest(Bytes.utf8(plain(lower))));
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

  private static Set<String> known() {
    // redis-py's scripts use local variables, so they are listed by digest.
    Stream<String> ofRedisPy =
        Stream.of(
            "44e6da682cb0660a56fbf17f593ea4daf70a7f8c",
            "eb4d43e5b6542dad2563a065a6a945eba2e57b7d",
            "1d63bd178f88af4344c0507357f292aa4905da25",
            "5bdd5cb13615e776b386c6b96f4805e772011b71");
    Stream<String> others =
        Stream.of(
                "redis.call('del', keys[1])",
                "redis.call('unlink', keys[1])",
                "redis.call('expire', keys[1], argv[2])",
                "redis.call('pexpire', keys[1], argv[2])")
            .flatMap(change -> spellings(change).stream())
            .map(text -> digest(Bytes.utf8(plain(text))));
    return Stream.concat(ofRedisPy, others).collect(Collectors.toSet());
  }

  /** The usual spellings of "if the owner matches, apply {@code change}". */
  private static List<String> spellings(String change) {
    List<String> texts = new ArrayList<>();
    String value = "redis.call('get', keys[1])";
    for (String done : List.of("return " + change, change + " return 1")) {
      for (String same : List.of(value + " == argv[1]", "(" + value + " == argv[1])")) {
        texts.add("if " + same + " then " + done + " else return 0 end");
        texts.add("if " + same + " then " + done + " end return 0");
      }
      texts.add("if " + value + " ~= argv[1] then return 0 end " + done);
    }
    return texts;
  }
}
