package io.raftwood.bench.torture.workload;

import com.alibaba.fastjson2.JSONArray;
import io.raftwood.bench.client.KvResponse;
import io.raftwood.bench.history.Action;
import io.raftwood.bench.history.HistoryRecorder;
import io.raftwood.bench.history.OperationOutcome;
import io.raftwood.bench.torture.check.Observation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;

/** One client of {@link TreeWorkload}. */
final class TreeClient implements Workload.Client {
  private static final int TRIES = 8;
  private static final long THERE = 1;
  private static final int OWN_KEYS = 40;

  private final WorkloadClient session;
  private final int number;
  private final Notes notes;
  private final List<String> shared = TreeWorkload.sharedKeys();
  private final Map<String, String> seen = new HashMap<>();
  private final List<String> own = new ArrayList<>();
  private int written;

  /** Until a refusal shows that the cluster is being upgraded. */
  private boolean atLevel10 = true;

  /**
   * The records that all clients share.
   *
   * @param versions mod-revisions of the entries
   * @param numbers observations of the counter
   * @param disorders responses whose keys are not in order
   * @param keys all keys that a single client uses
   */
  record Notes(
      HistoryRecorder recorder,
      Queue<Observation> versions,
      Queue<Observation> numbers,
      Queue<String> disorders,
      Set<String> keys) {}

  TreeClient(WorkloadClient session, int number, Notes notes) {
    this.session = session;
    this.number = number;
    this.notes = notes;
  }

  @Override
  public boolean step() {
    int choice = session.random().nextInt(100);
    if (choice < 25) {
      return change(sharedKey(), choice);
    }
    if (choice < 55) {
      return ownKey();
    }
    if (choice < 72) {
      return get(session.anyNode(), sharedKey(), choice < 60 ? "lease" : "linearizable");
    }
    if (choice < 82) {
      return seek(session.anyNode(), sharedKey());
    }
    return choice < 86 ? range(session.anyNode()) : raise();
  }

  @Override
  public void close() {
    session.close();
  }

  private String sharedKey() {
    return shared.get(session.random().nextInt(shared.size()));
  }

  private boolean change(String key, int choice) {
    Optional<String> old = Optional.ofNullable(seen.get(key));
    String value = nextValue();
    if (choice < 3 && atLevel10) {
      return write("put", key, new Action.Upsert(value), "value", value);
    }
    if (choice < 9) {
      return write("insert", key, new Action.Insert(value), "value", value);
    }
    if (choice < 13) {
      return remove(key);
    }
    if (choice < 17 && old.isPresent()) {
      return write("delete", key, new Action.Remove(old), "old_value", old.get());
    }
    return old.isPresent()
        ? write("setcas", key, new Action.Swap(old, value), "old_value", old.get(), "value", value)
        : write("setcas", key, new Action.Swap(old, value), "value", value);
  }

  /** Keys that this client alone adds and removes: the tree grows and shrinks by them. */
  private boolean ownKey() {
    boolean removes = !own.isEmpty() && session.random().nextInt(OWN_KEYS) < own.size();
    if (removes) {
      String key = own.remove(session.random().nextInt(own.size()));
      return remove(key);
    }
    String value = nextValue();
    // Spread over the whole range of keys, between the shared ones too.
    String key = "k" + (char) ('a' + session.random().nextInt(20)) + "-" + value;
    own.add(key);
    notes.keys().add(key);
    return write("insert", key, new Action.Insert(value), "value", value);
  }

  /** Sometimes as a range, which has no other key: all their characters are below the tilde. */
  private boolean remove(String key) {
    Action removal = new Action.Remove(Optional.empty());
    int last = key.length() - 1;
    String below = key.substring(0, last) + (char) (key.charAt(last) - 1) + "~";
    return atLevel10 && session.random().nextInt(3) == 0
        ? write("delrange", key, removal, "from", below)
        : write("delete", key, removal);
  }

  private boolean write(String call, String key, Action action, String... more) {
    String[] pairs = new String[4 + more.length];
    String name = call.equals("delrange") ? "to" : "key";
    System.arraycopy(new String[] {"tree_id", TreeWorkload.TREE, name, key}, 0, pairs, 0, 4);
    System.arraycopy(more, 0, pairs, 4, more.length);
    Optional<String> id =
        session.random().nextInt(4) == 0
            ? Optional.of("tree-" + number + "-" + nextValue())
            : Optional.empty();
    HistoryRecorder.Invocation record = notes.recorder().invoke(number, key, action);
    TreeResponse response = session.tree(session.anyNode(), call, true, id, pairs);
    boolean maybeDone = false;
    for (int i = 1; i < TRIES && id.isPresent() && !told(response) && !response.isTooNew(); i++) {
      maybeDone |= response.meaning() == KvResponse.Meaning.UNKNOWN;
      Pace.afterFailure();
      response = session.tree(session.anyNode(), call, true, id, pairs);
    }
    OperationOutcome outcome = outcome(action, response);
    boolean open = maybeDone && outcome instanceof OperationOutcome.Failed;
    record.complete(open ? new OperationOutcome.Unknown() : outcome);
    atLevel10 &= !response.isTooNew();
    return told(response);
  }

  private static OperationOutcome outcome(Action action, TreeResponse response) {
    return switch (response.meaning()) {
      case OK -> done(action, response);
      case CONFLICT -> new OperationOutcome.Kept();
      case UNKNOWN -> new OperationOutcome.Unknown();
      // The tree always exists, so no state explains this response.
      case ABSENT -> OperationOutcome.written(-1);
      case FAILED -> new OperationOutcome.Failed();
    };
  }

  private static OperationOutcome done(Action action, TreeResponse response) {
    if (action instanceof Action.Insert) {
      return response.data().isPresent()
          ? OperationOutcome.written(THERE)
          : new OperationOutcome.Kept();
    }
    if (action instanceof Action.Remove || action instanceof Action.Upsert) {
      // A range deletion has the number of keys instead.
      boolean existed =
          response.envelope().getBooleanValue("existed")
              || response.data().equals(Optional.of("1"));
      return existed ? OperationOutcome.written(THERE) : new OperationOutcome.Absent();
    }
    return OperationOutcome.written(THERE);
  }

  private boolean get(int node, String key, String consistency) {
    HistoryRecorder.Invocation record = notes.recorder().invoke(number, key, new Action.Get());
    long start = session.now();
    TreeResponse response =
        session.tree(
            node,
            "get",
            false,
            Optional.empty(),
            "tree_id",
            TreeWorkload.TREE,
            "key",
            key,
            "consistency",
            consistency);
    boolean noTree = response.meaning() == KvResponse.Meaning.ABSENT;
    OperationOutcome otherwise =
        noTree ? OperationOutcome.written(-1) : new OperationOutcome.Failed();
    record.complete(response.ok() ? read(response.data()) : otherwise);
    if (!response.ok()) {
      return false;
    }
    seen.remove(key);
    response.data().ifPresent(value -> seen.put(key, value));
    if (response.data().isPresent()) {
      long version = response.envelope().getLongValue("version");
      notes.versions().add(Observation.of(key, false, start, session.now(), version));
    }
    return true;
  }

  private static OperationOutcome read(Optional<String> value) {
    return value
        .map(text -> OperationOutcome.read(THERE, text))
        .orElseGet(OperationOutcome.Absent::new);
  }

  /** What {@code seek} says of the shared keys up to both neighbours, as probes of these. */
  private boolean seek(int node, String key) {
    Map<String, HistoryRecorder.Invocation> probes = new LinkedHashMap<>();
    for (String one : shared) {
      probes.put(one, notes.recorder().invoke(number, one, new Action.Probe()));
    }
    TreeResponse response =
        session.tree(
            node, "seek", false, Optional.empty(), "tree_id", TreeWorkload.TREE, "key", key);
    JSONArray beside = response.ok() ? response.envelope().getJSONArray("data") : new JSONArray();
    boolean exact = response.envelope().getBooleanValue("exact");
    probes.forEach((one, probe) ->
        probe.complete(
            beside.size() == 2
                ? probed(one, key, exact, beside.getString(0), beside.getString(1))
                : new OperationOutcome.Failed()));
    if (beside.size() == 2) {
      boolean before = beside.getString(0).compareTo(key) < 0;
      String next = beside.getString(1);
      if (!before || (!next.isEmpty() && next.compareTo(key) <= 0)) {
        notes.disorders().add("seek " + key + ": " + beside);
      }
    }
    return response.ok();
  }

  private static OperationOutcome probed(
      String one, String key, boolean exact, String previous, String next) {
    boolean there = one.equals(key) ? exact : one.equals(previous) || one.equals(next);
    if (there) {
      return OperationOutcome.written(0);
    }
    boolean between = one.compareTo(previous) > 0 && (next.isEmpty() || one.compareTo(next) < 0);
    return between ? new OperationOutcome.Absent() : new OperationOutcome.Failed();
  }

  /** Reads the whole tree, if it fits in one page. */
  private boolean range(int node) {
    return everything(node, shared).isPresent();
  }

  /**
   * Reads the whole tree in one page, as a read of each of {@code keys}; returns the tree's keys.
   */
  Optional<List<String>> everything(int node, Collection<String> keys) {
    Map<String, HistoryRecorder.Invocation> reads = new LinkedHashMap<>();
    for (String key : keys) {
      reads.put(key, notes.recorder().invoke(number, key, new Action.Get()));
    }
    TreeResponse response =
        session.tree(
            node, "range", false, Optional.empty(), "tree_id", TreeWorkload.TREE, "limit", "10000");
    boolean whole = response.ok() && !response.envelope().getBooleanValue("more");
    if (!whole) {
      reads.values().forEach(read -> read.complete(new OperationOutcome.Failed()));
      return Optional.empty();
    }
    JSONArray entries = response.envelope().getJSONArray("data");
    Map<String, String> found = new LinkedHashMap<>();
    String last = "";
    for (int i = 0; i < entries.size(); i++) {
      String key = entries.getJSONArray(i).getString(0);
      if (key.compareTo(last) <= 0) {
        notes.disorders().add("range: " + key + " behind " + last);
      }
      found.put(key, entries.getJSONArray(i).getString(1));
      last = key;
    }
    reads.forEach((key, read) -> read.complete(read(Optional.ofNullable(found.get(key)))));
    return Optional.of(List.copyOf(found.keySet()));
  }

  /** Reads the counter. */
  Optional<Long> readNumber(int node, String consistency) {
    long start = session.now();
    TreeResponse response =
        session.tree(
            node,
            "get",
            false,
            Optional.empty(),
            "tree_id",
            TreeWorkload.TREE,
            "key",
            TreeWorkload.NUMBER,
            "consistency",
            consistency);
    Optional<Long> value = response.ok() ? response.data().map(Long::parseLong) : Optional.empty();
    value.ifPresent(now ->
        notes.numbers().add(Observation.of(TreeWorkload.NUMBER, false, start, session.now(), now)));
    return value;
  }

  private boolean raise() {
    Optional<Long> now = readNumber(session.anyNode(), "linearizable");
    if (now.isEmpty()) {
      return false;
    }
    long start = session.now();
    TreeResponse response =
        session.tree(
            session.anyNode(),
            "setcas",
            true,
            Optional.empty(),
            "tree_id",
            TreeWorkload.TREE,
            "key",
            TreeWorkload.NUMBER,
            "old_value",
            now.get().toString(),
            "value",
            Long.toString(now.get() + 1));
    if (response.ok()) {
      notes
          .numbers()
          .add(Observation.of(TreeWorkload.NUMBER, true, start, session.now(), now.get() + 1));
    } else if (response.meaning() == KvResponse.Meaning.UNKNOWN) {
      notes.numbers().add(Observation.unknown(TreeWorkload.NUMBER, start));
    }
    return told(response);
  }

  private static boolean told(TreeResponse response) {
    return response.meaning() != KvResponse.Meaning.UNKNOWN
        && response.meaning() != KvResponse.Meaning.FAILED;
  }

  private String nextValue() {
    written++;
    return "c" + number + "-" + written;
  }
}
