package io.raftwood.cli.transfer.hustdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.kv.RecordId;
import io.raftwood.server.config.ConfigException;
import io.raftwood.server.config.Units;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The operator's word on expiries, which hustdb does not tell. The longest matching rule holds. */
final class TtlRules {
  private static final Duration TTL_MAX = Duration.ofDays(36_500);

  /** Longest first. */
  private final List<Rule> rules = new ArrayList<>();

  private final Set<Rule> used = ConcurrentHashMap.newKeySet();

  /** {@code millis} is 0 for "never". */
  private record Rule(String text, boolean ofTables, Bytes name, boolean prefix, long millis) {
    boolean matches(RecordId id) {
      Bytes subject = ofTables ? id.table() : id.name();
      return id.kind().inTable() == ofTables
          && (prefix ? subject.startsWith(name) : subject.equals(name));
    }
  }

  /**
   * Parses the values of the two options.
   *
   * @throws CommandFailedException (usage) if one is malformed, or two are for the same records
   */
  TtlRules(List<String> ofKeys, List<String> ofTables) {
    ofKeys.forEach(text -> add("--ttl", text, false));
    ofTables.forEach(text -> add("--table-ttl", text, true));
    rules.sort(
        Comparator.<Rule>comparingInt(rule -> -rule.name.length()).thenComparing(Rule::prefix));
  }

  private void add(String option, String text, boolean ofTables) {
    String shown = option + " '" + text + "'";
    int split = text.lastIndexOf('=');
    if (split < 0) {
      throw CommandFailedException.usage(shown + ": write it as in " + option + " session=30d");
    }
    // Whoever writes a star means a pattern, also where it is not needed.
    boolean starred = text.startsWith("*", split - 1);
    Bytes name = Bytes.utf8(text.substring(0, starred ? split - 1 : split));
    Rule rule =
        new Rule(
            shown, ofTables, name, starred || !ofTables, millis(shown, text.substring(split + 1)));
    if (rules.stream()
        .anyMatch(one ->
            one.ofTables == ofTables && one.prefix == rule.prefix && one.name.equals(name))) {
      throw CommandFailedException.usage(shown + ": there is another rule for these records");
    }
    rules.add(rule);
  }

  private static long millis(String shown, String time) {
    if (time.equals("never")) {
      return 0;
    }
    try {
      Duration ttl = Units.parseDuration(time);
      if (ttl.toSeconds() < 1 || ttl.compareTo(TTL_MAX) > 0) {
        throw CommandFailedException.usage(shown + ": give 'never', or a time from 1s to 36500d");
      }
      return ttl.toMillis();
    } catch (ConfigException e) {
      throw CommandFailedException.usage(shown + ": " + e.getMessage());
    }
  }

  /** The TTL of {@code id}, 0 for "never"; empty if no rule matches. Thread-safe. */
  OptionalLong millisOf(RecordId id) {
    for (Rule rule : rules) {
      if (rule.matches(id)) {
        used.add(rule);
        return OptionalLong.of(rule.millis);
      }
    }
    return OptionalLong.empty();
  }

  boolean isEmpty() {
    return rules.isEmpty();
  }

  /** The rules that have matched no record so far. */
  List<String> unused() {
    return rules.stream().filter(rule -> !used.contains(rule)).map(Rule::text).toList();
  }
}
