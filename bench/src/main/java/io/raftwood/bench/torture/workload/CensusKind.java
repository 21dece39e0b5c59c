package io.raftwood.bench.torture.workload;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.KvResponse;
import io.raftwood.bench.torture.check.SlotNames;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The collections that span all groups, and the requests that change, count and list one. Each
 * owner has its own. A change can be repeated. In templates, {@code @} is a name and {@code #} the
 * owner; {@code |} separates alternatives.
 */
enum CensusKind {
  KEYS("{'call':'put','key':'@','val':'v','ttl':86400}", "{'call':'del','key':'@'}"),
  /** Each field has a sorted set beside it, whose rows have to be trimmed too. */
  FIELDS(
      "{'call':'hset','tb':'census#','key':'@','val':'v'}\n{'call':'zadd','tb':'@','key':'@','score':1}",
      "{'call':'hdel','tb':'census#','key':'@'}\n{'call':'zrem','tb':'@','key':'@'}"),
  TREES(
      "{'call':'dt/create','tree_id':'@'}\n{'call':'dt/insert','tree_id':'@','key':'@','value':'v'}",
      "{'call':'dt/drop','tree_id':'@'}"),
  /** The keys of a Redis database, of all types, with and without hash tags. */
  DATABASE(
      "SET @ v|SET {@}t v|HSET {@}t @ v|SADD @ @|ZADD {@}t 1 @|RPUSH @ @|XADD {@}t * f @",
      "DEL @ {@}t");

  private static final int PAGE = 25;
  private static final int NO_SUCH_TREE = 801;
  private static final byte[] DBSIZE = "DBSIZE".getBytes(StandardCharsets.US_ASCII);

  private final String additions;
  private final String removal;

  /** The names of one page, and the cursor of the next unless it is the last. */
  record Page(List<String> names, Optional<String> cursor) {}

  CensusKind(String additions, String removal) {
    this.additions = additions;
    this.removal = removal;
  }

  /** The series of {@link SlotNames} in the collection of {@code owner}. */
  String series(int owner) {
    return name().toLowerCase(Locale.ROOT) + owner;
  }

  /** Returns whether the whole change was acknowledged. */
  boolean change(WorkloadClient session, int owner, List<String> added, List<String> removed) {
    String body =
        Stream.concat(
                added.stream().map(name -> addition(name).replace("@", name)),
                removed.stream().map(name -> removal.replace("@", name)))
            .collect(Collectors.joining("\n"))
            .replace("#", Integer.toString(owner))
            .replace('\'', '"');
    String target = this == DATABASE ? "/redis?db=" + owner : "/batch";
    return text(session.write(session.anyNode(), target, body, Optional.empty()))
        .map(text -> text.lines().filter(this::acknowledges).count() == body.lines().count())
        .orElse(false);
  }

  private String addition(String name) {
    List<String> choices = List.of(additions.split("\\|"));
    return choices.get(Math.floorMod(name.hashCode(), choices.size()));
  }

  private boolean acknowledges(String line) {
    if (this == DATABASE) {
      return line.matches("[+:$].*");
    }
    JSONObject result = JSON.parseObject(line);
    if (result.get("body") instanceof JSONObject envelope) {
      return envelope.getIntValue("code") == 0 || envelope.getIntValue("code") == NO_SUCH_TREE;
    }
    return result.getIntValue("status") == 200 || "not-found".equals(result.getString("error"));
  }

  /** The number of names; empty if the request failed. */
  Optional<Integer> count(WorkloadClient session, int owner) {
    return switch (this) {
      case KEYS, FIELDS ->
          json(session, "/range?count=true&" + selection(owner))
              .map(page -> page.getInteger("count"));
      case TREES -> trees(session, owner, "", 10_000).map(page -> page.names().size());
      case DATABASE ->
          text(session.read(session.anyNode(), "POST", "/redis?db=" + owner, DBSIZE))
              .filter(reply -> reply.startsWith(":"))
              .map(reply -> Integer.valueOf(reply.substring(1).strip()));
    };
  }

  /** The page at {@code cursor}, which is empty at first; nothing if the request failed. */
  Optional<Page> page(WorkloadClient session, int owner, String cursor) {
    String from = cursor.isEmpty() ? "" : "&cursor=" + cursor;
    return switch (this) {
      case KEYS, FIELDS ->
          json(session, "/scan?limit=" + PAGE + "&" + selection(owner) + from)
              .map(page -> parse(page, "records"));
      case TREES -> trees(session, owner, cursor, PAGE);
      case DATABASE ->
          json(session, "/redis/keys?details=false&count=" + PAGE + "&db=" + owner + from)
              .map(page -> parse(page, "keys"));
    };
  }

  private String selection(int owner) {
    return this == KEYS ? "prefix=" + SlotNames.prefix(series(owner)) : "tb=census" + owner;
  }

  private Optional<Page> trees(WorkloadClient session, int owner, String cursor, int limit) {
    String prefix = SlotNames.prefix(series(owner));
    String from = cursor.isEmpty() ? prefix : cursor;
    TreeResponse response =
        session.tree(
            session.anyNode(), "list", false, Optional.empty(), "limit", "" + limit, "from", from);
    if (!response.ok()) {
      return Optional.empty();
    }
    List<String> all = response.envelope().getList("data", String.class);
    List<String> own = all.stream().filter(name -> name.startsWith(prefix)).toList();
    boolean more = response.envelope().getBooleanValue("more") && own.equals(all);
    return Optional.of(new Page(own, more ? Optional.of(own.getLast()) : Optional.empty()));
  }

  private static Page parse(JSONObject page, String field) {
    return new Page(
        page.getList(field, JSONObject.class).stream()
            .map(record -> Base64.getDecoder().decode(record.getString("key")))
            .flatMap(key -> SlotNames.findIn(key).stream())
            .toList(),
        Optional.ofNullable(page.getString("cursor")));
  }

  /** The response to a {@code GET} at any node, unless it failed or is stale. */
  static Optional<JSONObject> json(WorkloadClient session, String target) {
    return text(session.read(session.anyNode(), target)).map(JSON::parseObject);
  }

  private static Optional<String> text(KvResponse response) {
    return response
        .reply()
        .filter(reply -> reply.status() == 200 && !response.stale())
        .map(HttpReply::text);
  }
}
