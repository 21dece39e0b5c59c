package io.raftwood.cli.kv;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.Target;

/** The {@link Target}s of requests on records. */
final class KvTarget {
  /** The cluster as a whole. */
  static final Target CLUSTER = new Target("the cluster", "raftwood kv stat", "raftwood kv stat");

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

  /** All keys that begin with {@code prefix}. */
  static Target keysWith(Bytes prefix) {
    String list = "raftwood kv keys --prefix " + Target.argument(prefix);
    return new Target("keys that begin with " + Target.quoted(prefix), list, list);
  }

  /** A table's records that begin with {@code prefix}; {@code what} is their plural noun. */
  static Target recordsWith(String what, String table, Bytes prefix) {
    String stat = "raftwood kv stat " + table;
    String text = what + " of '" + table + "' that begin with " + Target.quoted(prefix);
    return new Target(text, stat, stat);
  }

  static Target table(String table) {
    return new Target(
        "table '" + table + "'", "raftwood kv stat " + table, "raftwood kv stat --tables");
  }

  private static String command(String verb, Bytes name) {
    return "raftwood kv " + verb + " " + Target.argument(name);
  }
}
