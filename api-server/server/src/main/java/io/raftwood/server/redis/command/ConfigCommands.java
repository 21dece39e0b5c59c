package io.raftwood.server.redis.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.redis.DatabaseLimit;
import io.raftwood.redis.GlobPattern;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.pubsub.KeyspaceNotifications;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.server.redis.resp.RespReply;
import io.raftwood.server.redis.session.LocalCommand;
import io.raftwood.server.redis.session.NodeView;
import io.raftwood.server.redis.session.Session;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** {@code CONFIG}: the settings that client programs look up. It changes nothing. */
record ConfigCommands(NodeView node) {
  /** A pattern takes a hundred times the memory of its text. */
  private static final int PATTERNS_BYTES_MAX = 16 << 10;

  private static final String NOTIFY = "notify-keyspace-events";

  /** The settings with fixed values; most of Redis' others have no counterpart here. */
  private static final Map<String, String> SETTINGS =
      Map.of(
          "appendfsync",
          "always",
          "appendonly",
          "yes",
          "databases",
          String.valueOf(KvLimits.DATABASES),
          NOTIFY,
          KeyspaceNotifications.SETTING,
          "save",
          "",
          "timeout",
          "0");

  LocalCommand command() {
    return Subcommands.of(
        "config",
        false,
        LocalCommand.of("config|get", -3, this::get),
        LocalCommand.of("config|set", -4, (session, arguments) -> set(arguments)));
  }

  private RespReply get(Session session, List<Bytes> arguments) {
    if (arguments.stream().mapToLong(argument -> Math.max(1, argument.length())).sum()
        > PATTERNS_BYTES_MAX) {
      throw LocalCommand.refused(
          "CONFIG GET takes patterns of at most " + PATTERNS_BYTES_MAX + " bytes together");
    }
    List<GlobPattern> patterns = arguments.stream().skip(2).map(GlobPattern::ignoringCase).toList();
    SortedMap<String, String> found = new TreeMap<>(SETTINGS);
    DatabaseLimit limit = node.limits().limitOf(session.database());
    found.put("maxmemory", Long.toString(limit.bytes()));
    found.put("maxmemory-policy", limit.policy().token());
    if (session.node().mode().isCluster()) {
      found.put("cluster-enabled", "yes");
      found.put("availability-zone", session.node().mode().zone().orElse(""));
    }
    found
        .keySet()
        .removeIf(name -> patterns.stream().noneMatch(each -> each.matches(Bytes.utf8(name))));
    return out -> {
      out.map(found.size());
      found.forEach((name, value) -> {
        out.bulk(name);
        out.bulk(value);
      });
    };
  }

  /** Libraries turn on the notifications that they need, and do not start if that fails. */
  private static RespReply set(List<Bytes> arguments) {
    if (Set.of("maxmemory", "maxmemory-policy").contains(Arguments.lower(arguments.get(2)))) {
      throw LocalCommand.refused(
          "CONFIG SET is not supported: use 'raftwood admin databases limit'");
    }
    if (arguments.size() != 4 || !Arguments.lower(arguments.get(2)).equals(NOTIFY)) {
      throw LocalCommand.refused(
          "CONFIG SET is not supported: change the node's configuration, and restart it");
    }
    String asked = new String(arguments.get(3).unsafeArray(), ISO_8859_1);
    if (asked.chars().anyMatch(letter -> KeyspaceNotifications.LETTERS.indexOf(letter) < 0)) {
      throw LocalCommand.refused(
          "CONFIG SET failed (possibly related to argument '%s') - only '%s' are on, and always"
              .formatted(NOTIFY, KeyspaceNotifications.LETTERS));
    }
    return out -> out.reply(RedisReply.OK);
  }
}
