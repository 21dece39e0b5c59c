package io.raftwood.it.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.HustdbClient;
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
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One piece of data, as clients write and read it. {@link #all} has one for each type: its switches
 * have no default, so a new type does not compile until it takes part.
 *
 * @param name by which a command names it
 * @param scope which options select it
 * @param database in which the source has it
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
  record Clients(Cluster cluster, int redisPort, RespClient connection, HustdbClient http) {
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

    String post(int database, String target, String body) throws IOException {
      HttpReply reply = ask(database, target, body);
      return reply.status() + reply.text();
    }

    private HttpReply ask(int database, String target, String body) throws IOException {
      return http.request(
          "POST", "/db/" + database + target, body.getBytes(StandardCharsets.UTF_8));
    }

    String tree(int database, String call, String fields) throws IOException {
      String line = "{'call':'dt/%s',%s}".formatted(call, fields).replace('\'', '"');
      var body = JSON.parseObject(ask(database, "/batch", line).text()).getJSONObject("body");
      return body.getIntValue("code") == 0 ? String.valueOf(body.getString("data")) : "null";
    }
  }

  static List<Sample> all() {
    return Stream.of(
            Stream.of(ObjectType.values()).map(Sample::of),
            Stream.of(RecordKind.values()).flatMap(Sample::of),
            Stream.of(ImportItem.class).flatMap(Sample::kinds).flatMap(Sample::others),
            Stream.of(key("zero", 0, "GET ?", "SET ? \"\\x00\\xff\"")))
        .flatMap(samples -> samples)
        .toList();
  }

  /** A table or a tree in database 0, and one in database 3. Neither name contains the other. */
  private static Stream<Sample> twice(String name, BiFunction<String, Integer, Sample> sample) {
    return Stream.of(0, 3).map(database -> sample.apply(name + database, database));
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
      case "TreeStart" -> twice("bare", Sample::bare);
      case "TreeEntry" -> twice("{t}fruit", Sample::entries);
      case "TreeProperty" ->
          Stream.concat(
              twice("oak", (name, database) -> property(name, database, 0)),
              twice("deep", (name, database) -> property(name, database, 70)));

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

  private static Stream<Sample> of(RecordKind kind) {
    return switch (kind) {
      case KEY -> Stream.of(key("key-string", 3, "GET ?", "SET ? text"));
      case HASH_FIELD -> tables("fields", "hset?ttl=9000&key=a&", "hget?key=a&", "hdel?key=a&");
      case SET_MEMBER -> tables("members", "sadd?", "sismember?", "srem?");
      case SORTED_SET_MEMBER -> tables("scores", "zadd?score=5&", "zscore?", "zrem?");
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

  private static Stream<Sample> tables(String stem, String write, String read, String remove) {
    return twice(
        stem,
        (name, home) -> {
          Function<String, Step> call =
              path -> (at, database) -> at.post(database, "/" + path + "tb=" + name, "a");
          return new Sample(
              name, Scope.TABLE, home, call.apply(write), call.apply(read), call.apply(remove));
        });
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

  /** Makes the calls on the trees of one database. */
  private interface Trees {
    String call(String name, String fields) throws IOException;
  }

  /** A call on a tree, given the field that names its root. */
  private interface TreeStep {
    String on(Trees trees, String root) throws IOException;
  }

  private static Sample bare(String name, int home) {
    return tree(name, home, 0, (trees, root) -> trees.call("getdownnodes", root), (_, _) -> "");
  }

  private static Sample entries(String name, int home) {
    TreeStep read = (trees, _) -> trees.call("get", "'tree_id':'" + name + "','key':2");
    return tree(name, home, 3, read, (_, _) -> "");
  }

  /** Of the root, or else of the first leaf of a tree that has {@code entries}. */
  private static Sample property(String name, int home, int entries) {
    TreeStep node =
        (trees, root) ->
            (entries == 0
                    ? root
                    : "'node_id':'"
                        + JSON.parseArray(trees.call("getdownnodes", root)).get(0)
                        + "'")
                + ",'prop_name':'owner'";
    return tree(
        name,
        home,
        entries,
        (trees, root) -> trees.call("getmetaprop", node.on(trees, root)),
        (trees, root) -> trees.call("casmetaprop", node.on(trees, root) + ",'value':'shop'"));
  }

  private static Sample tree(String name, int home, int entries, TreeStep read, TreeStep more) {
    String id = "'tree_id':'" + name + "'";
    return new Sample(
        name,
        Scope.TREE,
        home,
        (at, database) -> {
          Trees trees = (call, fields) -> at.tree(database, call, fields);
          String root = trees.call("create", id);
          for (int key = 0; key < entries; key++) {
            assertThat(trees.call("insert", id + ",'value':'v','key':" + key)).isNotEqualTo("null");
          }
          return more.on(trees, "'node_id':'" + root + "'");
        },
        (at, database) -> {
          Trees trees = (call, fields) -> at.tree(database, call, fields);
          String root = trees.call("getroot", id);
          return root.equals("null") ? "none" : read.on(trees, "'node_id':'" + root + "'");
        },
        (at, database) -> at.tree(database, "drop", id));
  }
}
