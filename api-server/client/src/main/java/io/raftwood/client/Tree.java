package io.raftwood.client;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONObject;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A named, ordered map of text. Keys have 1 to 4096 bytes, and values up to 1 MiB. Calls on a tree
 * that does not exist are refused with {@code no-such-tree}. Thread-safe.
 */
public final class Tree {
  private final Session session;
  private final String name;

  Tree(Session session, String name) {
    if (name.isEmpty()) {
      throw new IllegalArgumentException("the tree's name is empty");
    }
    this.session = session;
    this.name = name;
  }

  static Call call(String route, String tree) {
    return Call.of("dt/" + route).with("tree_id", tree);
  }

  /** Creates the tree unless it exists, and returns it. */
  public Tree create() {
    write(call("create", name));
    return this;
  }

  /** Deletes the tree with all its entries, and returns whether it existed. */
  public boolean drop() {
    return session.write(call("drop", name), "no-such-tree").ok();
  }

  /** The entry, if it exists. */
  public Optional<Entry> get(String key) {
    JSONObject reply = read(Op.treeGet(name, key).call());
    return Optional.ofNullable(reply.getString("data"))
        .map(value -> entry(key, value, reply.getLongValue("version")));
  }

  /** Stores the value, and returns whether it has replaced another. */
  public boolean put(String key, String value) {
    return write(Op.treePut(name, key, value).call()).getBooleanValue("existed");
  }

  /** Stores the value unless the key exists, and returns whether it did. */
  public boolean putIfAbsent(String key, String value) {
    return write(Op.treePut(name, key, value).call().to("dt/insert")).get("data") != null;
  }

  /** Stores the value if the key has the value {@code expected}, and returns whether it did. */
  public boolean replace(String key, String expected, String value) {
    Call call = Op.treePut(name, key, value).call().to("dt/setcas").with("old_value", expected);
    return session.write(call, "compare-failed").ok();
  }

  /** Deletes the entry, and returns whether it existed. */
  public boolean delete(String key) {
    return write(Op.treeDelete(name, key).call()).getBooleanValue("existed");
  }

  /**
   * The entries in the order of their keys. One that exists throughout is returned exactly once.
   */
  public Entries range(Range range) {
    Call call = call("range", name);
    Call first =
        range.isDescending()
            ? TreeBounds.descending(range, call)
            : TreeBounds.ascending(range, call);
    return new Entries(() -> {
      Walk walk = new Walk(first);
      return new Entries.Pages(() -> walk.more, walk::page);
    });
  }

  /** The number of entries. */
  public long count(Range range) {
    Walk walk = new Walk(TreeBounds.ascending(range, call("count", name)));
    long count = 0;
    while (walk.more) {
      count += walk.count();
    }
    return count;
  }

  /** Like {@link Records#deleteRange}. */
  public long deleteRange(Range range) {
    Walk walk = new Walk(Op.treeDeleteRange(name, range).call());
    return session.deleteInSteps(walk::delete, () -> walk.more);
  }

  /** Like {@link Records#watch(Range, Watch.Start)}. */
  public Watch watch(Range range, Watch.Start start) {
    return Watch.open(
        session, range.watch(Call.of("watch").with("kind", "tree").with("tb", name)), start);
  }

  private JSONObject read(Call call) {
    return JSON.parseObject(session.read(call).text());
  }

  private JSONObject write(Call call) {
    return JSON.parseObject(session.write(call).text());
  }

  private static Entry entry(String key, String value, long revision) {
    return new Entry(Call.utf8(key), Call.utf8(value), revision, Optional.empty());
  }

  /** The requests for one range, each of which takes up where the last has ended. */
  private final class Walk {
    private Call next;
    private boolean more = true;

    Walk(Call first) {
      next = first;
    }

    List<Entry> page() {
      JSONObject reply = read(next);
      JSONArray pairs = reply.getJSONArray("data");
      List<Entry> page =
          IntStream.range(0, pairs.size())
              .mapToObj(pairs::getJSONArray)
              .map(pair -> entry(pair.getString(0), pair.getString(1), 0))
              .toList();
      more = reply.getBooleanValue("more");
      next = more ? next.with("from", page.getLast().key()) : next;
      return page;
    }

    long count() {
      JSONObject reply = read(next);
      more = reply.getBooleanValue("more");
      next = more ? next.with("from", reply.getString("last")) : next;
      return reply.getLongValue("data");
    }

    long delete() {
      JSONObject reply = write(next);
      more = reply.getBooleanValue("more");
      return reply.getLongValue("data");
    }
  }
}
