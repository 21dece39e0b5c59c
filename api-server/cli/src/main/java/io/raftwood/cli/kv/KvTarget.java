package io.raftwood.cli.kv;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.Target;
import java.util.Map;
import java.util.Optional;

/** The {@link Target}s of requests on records. */
final class KvTarget {
  /** The cluster as a whole. */
  static final Target CLUSTER = new Target("the cluster", "raftwood kv stat", "raftwood kv stat");

  private static final Map<String, String> BOUNDS =
      Map.of("prefix", " that begin with ", "from", " from ", "to", " before ");

  private KvTarget() {}

  static Target key(Bytes key) {
    return new Target("key " + Target.quoted(key), command("get", key), "raftwood kv keys");
  }

  static Target field(String table, Bytes field) {
    return new Target(
        "field " + Target.quoted(field) + " of hash '" + table + "'",
        command("hash get " + table, field),
        "raftwood kv hash list " + table);
  }

  static Target cached(Bytes key) {
    return new Target(
        "key " + Target.quoted(key) + " of the cache",
        command("cache get", key),
        command("cache exist", key));
  }

  static Target cachedField(String table, Bytes field) {
    return new Target(
        "field " + Target.quoted(field) + " of hash '" + table + "' in the cache",
        command("cache hash get " + table, field),
        command("cache hash exist " + table, field));
  }

  static Target member(String table, Bytes member) {
    return new Target(
        "member " + Target.quoted(member) + " of set '" + table + "'",
        command("set has " + table, member),
        "raftwood kv set list " + table);
  }

  static Target scored(String table, Bytes member) {
    return new Target(
        "member " + Target.quoted(member) + " of sorted set '" + table + "'",
        command("zset score " + table, member),
        "raftwood kv zset range " + table + " --rank 0:10");
  }

  /**
   * The records of {@code table}, or keys, within {@code bounds}; {@code what} is their plural
   * noun.
   */
  static Target range(String what, Optional<String> table, Map<String, Bytes> bounds) {
    StringBuilder text =
        new StringBuilder(what + table.map(name -> " of '" + name + "'").orElse(""));
    StringBuilder keys = new StringBuilder("raftwood kv keys");
    bounds.forEach((bound, name) -> {
      text.append(BOUNDS.get(bound)).append(Target.quoted(name));
      keys.append(" --").append(bound).append(' ').append(Target.argument(name));
    });
    String list = table.map(name -> "raftwood kv stat " + name).orElse(keys.toString());
    return new Target(text.toString(), list, list);
  }

  static Target table(String table) {
    return new Target(
        "table '" + table + "'", "raftwood kv stat " + table, "raftwood kv stat --tables");
  }

  private static String command(String verb, Bytes name) {
    return "raftwood kv " + verb + " " + Target.argument(name);
  }
}
