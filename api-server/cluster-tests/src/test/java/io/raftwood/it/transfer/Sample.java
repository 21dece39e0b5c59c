package io.raftwood.it.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import io.raftwood.bench.client.RespClient;
import io.raftwood.cli.client.ResponseBody;
import io.raftwood.cli.transfer.item.ImportItem;
import io.raftwood.it.Cluster;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.PlainHttp;
import io.raftwood.kv.RecordKind;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.server.response.DatabasesResponse;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One piece of data, as clients write and read it. {@link #all} has one for each type: its switches
 * have no default, so a new type does not compile until it takes part.
 *
 * @param name by which a command names it
 * @param scope which options select it
 * @param database of a key or a limit
 */
record Sample(String name, Scope scope, int database, Step write, Step read, Step remove) {
  private static final String EXPIRY = "4000000000000";

  enum Scope {
    KEY,
    LIMIT,
    LIBRARY,
    TABLE,
    TREE
  }

  /** Calls to a cluster; returns what they have replied. */
  interface Step {
    String on(Clients cluster, int database) throws IOException;
  }

  /** The ways to one node. */
  record Clients(Cluster cluster, int redisPort, RespClient connection) {
    CommandsHere.Ending run(String line) {
      return new CommandsHere(cluster).run(line);
    }

    String redis(int database, String... calls) throws IOException {
      connection.ask("SELECT", String.valueOf(database));
      StringBuilder replies = new StringBuilder();
      for (String call : calls) {
        replies.append(connection.send(call + "\r\n").reply());
      }
      return replies.toString();
    }

    String post(String target, String body) throws IOException {
      var reply = new PlainHttp(cluster).ask(0, "POST", target, "", body);
      return reply.status() + reply.text();
    }

    String tree(String call, String fields) throws IOException {
      String line = "{'call':'dt/%s',%s}".formatted(call, fields).replace('\'', '"');
      var body =
          JSON.parseObject(new PlainHttp(cluster).ask(0, "POST", "/batch", "", line).text())
              .getJSONObject("body");
      return body.getIntValue("code") == 0 ? String.valueOf(body.getString("data")) : "null";
    }
  }

  static List<Sample> all() {
    return Stream.of(
            Stream.of(ObjectType.values()).map(Sample::of),
            Stream.of(RecordKind.values()).map(Sample::of),
            Stream.of(ImportItem.class).flatMap(Sample::kinds).flatMap(Sample::others),
            Stream.of(key("zero", 0, "GET ?", "SET ? \"\\x00\\xff\"")))
        .flatMap(samples -> samples)
        .toList();
  }

  private static Stream<Class<?>> kinds(Class<?> type) {
    return type.isSealed()
        ? Stream.of(type.getPermittedSubclasses()).flatMap(Sample::kinds)
        : Stream.of(type);
  }

  private static Stream<Sample> others(Class<?> item) {
    return switch (item.getSimpleName()) {
      case "StringKey", "Element", "TableRecord", "Boundary" -> Stream.of();
      case "SizeLimit" -> Stream.of(limit());
      case "LibraryText" -> Stream.of(library());
      case "TreeStart" ->
          Stream.of(tree("bare", 0, (at, root) -> at.tree("getdownnodes", root), (at, root) -> ""));
      case "TreeEntry" ->
          Stream.of(
              tree(
                  "fruit",
                  3,
                  (at, root) -> at.tree("get", "'tree_id':'fruit','key':2"),
                  (at, root) -> ""));
      case "TreeProperty" -> Stream.of(property("oak", 0), property("deep", 70));
      default -> throw new AssertionError("add a sample of " + item);
    };
  }

  private static Sample of(ObjectType type) {
    String name = "key-" + type.name().toLowerCase(Locale.ROOT);
    return switch (type) {
      case HASH ->
          key(
              name,
              3,
              "HGETALL ?; HPEXPIRETIME ? FIELDS 2 a b",
              "HSET ? b 1 a 2; HPEXPIREAT ? 3999999999999 FIELDS 1 a");
      case SET -> key(name, 3, "SORT ? ALPHA", "SADD ? a b 7");
      case SORTED_SET -> key(name, 3, "ZRANGE ? 0 -1 WITHSCORES", "ZADD ? 0.1 a -inf b");
      case LIST -> key(name, 3, "LRANGE ? 0 -1", "RPUSH ?" + " a b c".repeat(400));
      case STREAM ->
          key(
              name,
              3,
              "XRANGE ? - +; XINFO GROUPS ?; XPENDING ? g",
              "XADD ? 1-1 f v; XADD ? 2-1 f w; XGROUP CREATE ? g 0; XREADGROUP GROUP g ann COUNT 1 STREAMS ? >");
      case JSON -> key(name, 3, "JSON.GET ?", "JSON.SET ? $ [9007199254740993,1.50]");
      case BLOOM -> key(name, 3, "BF.MEXISTS ? ann bob; BF.CARD ?", "BF.ADD ? ann");
    };
  }

  private static Sample of(RecordKind kind) {
    return switch (kind) {
      case KEY -> key("key-string", 3, "GET ?", "SET ? text");
      case HASH_FIELD -> table("fields", "hset?ttl=9000&key=a&", "hget?key=a&", "hdel?key=a&");
      case SET_MEMBER -> table("members", "sadd?", "sismember?", "srem?");
      case SORTED_SET_MEMBER -> table("scores", "zadd?score=5&", "zscore?", "zrem?");
    };
  }

  private static Sample key(String name, int database, String reads, String writes) {
    return new Sample(
        name,
        Scope.KEY,
        database,
        calls(writes + "; PEXPIREAT ? " + EXPIRY, name),
        calls(reads + "; PEXPIRETIME ?", name),
        calls("DEL ?", name));
  }

  private static Step calls(String calls, String name) {
    return (at, database) -> at.redis(database, calls.replace("?", name).split("; "));
  }

  private static Sample table(String name, String write, String read, String remove) {
    Function<String, Step> call = path -> (at, database) -> at.post("/" + path + "tb=" + name, "a");
    return new Sample(
        name, Scope.TABLE, 0, call.apply(write), call.apply(read), call.apply(remove));
  }

  private static Sample library() {
    String load =
        "FUNCTION LOAD \"#!lua name=shop\\nredis.register_function('f', function() return 7 end)\"";
    return new Sample(
        "library shop",
        Scope.LIBRARY,
        0,
        calls(load, ""),
        calls("FCALL f 1 k", ""),
        calls("FUNCTION FLUSH", ""));
  }

  private static Sample limit() {
    return new Sample(
        "limit of database 3",
        Scope.LIMIT,
        3,
        (at, database) ->
            at.run("admin databases limit " + database + " 9MiB --policy allkeys-lru").ok(),
        (at, database) ->
            ResponseBody.read(
                    new PlainHttp(at.cluster()).ask(0, "GET", "/admin/databases", "", "").text(),
                    DatabasesResponse.class)
                .databases()
                .stream()
                .filter(one -> one.database() == database && one.limit() > 0)
                .map(one -> one.limit() + one.policy())
                .findAny()
                .orElse("none"),
        (at, database) -> at.run("admin databases limit " + database + " none").ok());
  }

  /** A call on a tree, given the field that names its root. */
  private interface TreeStep {
    String on(Clients cluster, String root) throws IOException;
  }

  /** Of the root, or else of the first leaf of a tree that has {@code entries}. */
  private static Sample property(String name, int entries) {
    TreeStep node =
        (at, root) ->
            (entries == 0
                    ? root
                    : "'node_id':'" + JSON.parseArray(at.tree("getdownnodes", root)).get(0) + "'")
                + ",'prop_name':'owner'";
    return tree(
        name,
        entries,
        (at, root) -> at.tree("getmetaprop", node.on(at, root)),
        (at, root) -> at.tree("casmetaprop", node.on(at, root) + ",'value':'shop'"));
  }

  private static Sample tree(String name, int entries, TreeStep read, TreeStep more) {
    String id = "'tree_id':'" + name + "'";
    return new Sample(
        name,
        Scope.TREE,
        0,
        (at, database) -> {
          String root = at.tree("create", id);
          for (int key = 0; key < entries; key++) {
            assertThat(at.tree("insert", id + ",'value':'v','key':" + key)).isNotEqualTo("null");
          }
          return more.on(at, "'node_id':'" + root + "'");
        },
        (at, database) -> {
          String root = at.tree("getroot", id);
          return root.equals("null") ? "none" : read.on(at, "'node_id':'" + root + "'");
        },
        (at, database) -> at.tree("drop", id));
  }
}
