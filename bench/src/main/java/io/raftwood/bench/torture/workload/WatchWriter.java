package io.raftwood.bench.torture.workload;

import io.raftwood.bench.client.KvResponse;
import io.raftwood.bench.torture.check.OwnChanges;
import io.raftwood.bench.torture.check.SlotNames;
import io.raftwood.bench.torture.check.WatchedChange;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;

/**
 * A client that changes records of all kinds below its own prefix. All of them lie in one slot, and
 * so in one group: their changes have one order.
 */
final class WatchWriter implements Workload.Client {
  private static final int NAMES = 12;
  private static final int SECONDS_MAX = 4;
  private static final int ONE_OF_TEN = 10;

  private final WorkloadClient session;
  private final OwnChanges changes;
  private final String prefix;
  private final int slot;

  /** The sorted set and the tree, whose slot is that of their name. */
  private final String table;

  private final List<String> names = new ArrayList<>();

  /** Records that are there: kind, table and name, as in a {@link WatchedChange}. */
  private final Set<String> present = new HashSet<>();

  private int named;
  private int written;
  private boolean planted;

  /** The kinds of records, as a watcher names them, and how they are written. */
  private enum Kind {
    KEY("key", "/put", "/del"),
    FIELD("hash", "/hset", "/hdel"),
    MEMBER("set", "/sadd", "/srem"),
    SCORED("zset", "/zadd", "/zrem"),
    ENTRY("tree", "insert", "delete");

    private final String word;
    private final String put;
    private final String delete;

    Kind(String word, String put, String delete) {
      this.word = word;
      this.put = put;
      this.delete = delete;
    }
  }

  /** Writes below {@code prefix}, which contains its number alone. */
  WatchWriter(WorkloadClient session, String prefix, OwnChanges changes) {
    this.session = session;
    this.changes = changes;
    this.prefix = prefix;
    this.slot = SlotNames.slot(prefix);
    this.table = newName();
    for (int at = 0; at < NAMES; at++) {
      names.add(newName());
    }
  }

  @Override
  public boolean step() {
    if (!planted) {
      planted =
          session.tree(session.anyNode(), "create", true, Optional.empty(), "tree_id", table).ok();
      return planted;
    }
    Random random = session.random();
    if (random.nextInt(ONE_OF_TEN) == 0) {
      return putForAWhile(1 + random.nextInt(SECONDS_MAX));
    }
    int at = random.nextInt(NAMES);
    Kind kind = Kind.values()[random.nextInt(Kind.values().length)];
    boolean known = write(kind, names.get(at));
    if (!known) {
      // A delayed write to the old records must not come between later changes.
      names.set(at, newName());
    }
    return known;
  }

  /** Writes one more key; returns the change that a watcher sees for it. */
  Optional<WatchedChange> mark() {
    String name = newName();
    return write(Kind.KEY, name)
        ? Optional.of(new WatchedChange("put key /" + name + "=" + value(), WatchedChange.ANY))
        : Optional.empty();
  }

  private boolean write(Kind kind, String name) {
    String record = kind.word + " " + tableOf(kind) + "/" + name;
    boolean there = present.contains(record);
    // An entry of a tree that is there keeps its value.
    boolean deletes = there && (kind == Kind.ENTRY || session.random().nextInt(3) == 0);
    written++;
    String what = deletes ? "del " + record : "put " + record + shown(kind);
    boolean known =
        untilKnown(
            what,
            kind == Kind.ENTRY ? () -> entry(deletes, name) : () -> record(kind, deletes, name));
    if (deletes) {
      present.remove(record);
    } else {
      present.add(record);
    }
    return known;
  }

  private boolean putForAWhile(int seconds) {
    String name = newName();
    written++;
    String target = "/put?key=" + name + "&ttl=" + seconds;
    boolean known = untilKnown("put key /" + name + "=" + value(), () -> send(target, value()));
    changes.mayHappen(new WatchedChange("expired key /" + name, WatchedChange.ANY));
    return known;
  }

  private String tableOf(Kind kind) {
    return switch (kind) {
      case KEY -> "";
      case SCORED, ENTRY -> table;
      default -> "watch_" + kind.word;
    };
  }

  private String shown(Kind kind) {
    return switch (kind) {
      case MEMBER -> "";
      case SCORED -> "=" + written;
      default -> "=" + value();
    };
  }

  private String value() {
    return "v" + written;
  }

  private Response record(Kind kind, boolean deletes, String name) {
    String path = (deletes ? kind.delete : kind.put) + "?";
    String in = "tb=" + tableOf(kind);
    return switch (kind) {
      case KEY -> send(path + "key=" + name, deletes ? "" : value());
      case FIELD -> send(path + in + "&key=" + name, deletes ? "" : value());
      case SCORED -> send(path + in + (deletes ? "" : "&score=" + written), name);
      default -> send(path + in, name);
    };
  }

  private Response send(String target, String body) {
    KvResponse response = session.write(session.anyNode(), target, body, id());
    return new Response(response.meaning(), response.version());
  }

  private Response entry(boolean deletes, String key) {
    int node = session.anyNode();
    TreeResponse response =
        deletes
            ? session.tree(node, "delete", true, id(), "tree_id", table, "key", key)
            : session.tree(
                node, "insert", true, id(), "tree_id", table, "key", key, "value", value());
    return new Response(response.meaning(), WatchedChange.ANY);
  }

  private Optional<String> id() {
    return Optional.of(prefix + "w" + written);
  }

  private record Response(KvResponse.Meaning meaning, long version) {}

  /** Retries a write until it is acknowledged, or the attempts are used up. */
  private boolean untilKnown(String what, Supplier<Response> request) {
    for (int attempt = 0; attempt < RecordOperations.TRIES; attempt++) {
      Response response = request.get();
      if (response.meaning == KvResponse.Meaning.OK) {
        changes.happened(new WatchedChange(what, response.version));
        return true;
      }
      Pace.afterFailure();
    }
    changes.mayHappen(new WatchedChange(what, WatchedChange.ANY));
    return false;
  }

  private String newName() {
    String name;
    do {
      named++;
      name = prefix + named;
    } while (SlotNames.slot(name) != slot);
    return name;
  }

  @Override
  public void close() {
    session.close();
  }
}
