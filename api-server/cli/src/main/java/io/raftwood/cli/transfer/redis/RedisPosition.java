package io.raftwood.cli.transfer.redis;

import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.backup.ClusterSummary;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.transfer.cluster.TargetKeys;
import io.raftwood.cli.transfer.source.DatabaseChoice;
import io.raftwood.cli.transfer.state.LeftOutKeys;
import io.raftwood.cli.transfer.state.TransferState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The checkpoint of a Redis import: the database, the {@code SCAN} cursor, the scanned keys that
 * are still pending, and counts of the others. An object is noted on disk before its first element
 * is sent, so the next run can tell its own partial object from another client's complete one.
 * Methods throw {@link CommandFailedException}. Not thread-safe.
 */
public final class RedisPosition {
  private static final String INTO = "into";
  private static final String WHAT = "what";
  private static final String RUN = "run";
  private static final String WRITES = "writes";
  private static final String EVICTED = "evicted";
  private static final String DATABASE = "database";
  private static final String CURSOR = "cursor";
  private static final String WAITING = "waiting";
  private static final String STRINGS = "stringsUnderWay";
  private static final String OBJECTS = "objectsUnderWay";
  private static final String WITNESSES = "witnesses";
  private static final String WRITTEN = "written";
  private static final String KEPT = "kept";
  private static final String GONE = "gone";
  private static final String REFUSED = "refused";
  private static final int WITNESSES_MAX = 64;

  /** A witness that expires sooner proves nothing by its absence: clocks differ. */
  private static final long WITNESS_MILLIS = 60_000;

  private final CommandSession session;
  private final TransferState state;
  private final LeftOutKeys leftOut;
  private final DatabaseChoice choice;
  private final Set<Bytes> waiting = new LinkedHashSet<>();

  /** The strings and objects in flight; after a resumption, also the strings that were. */
  private final Set<Bytes> strings = new LinkedHashSet<>();

  private final Set<Bytes> objects = new LinkedHashSet<>();
  private JSONObject kept = new JSONObject();

  /**
   * A server or a file, as it is when a run begins.
   *
   * @param databases the number of keys in each
   * @param runId changes when its cursors become invalid
   */
  record Source(
      String name, Map<Integer, Long> databases, String runId, String writes, long evictedKeys) {}

  public RedisPosition(
      CommandSession session, TransferState state, LeftOutKeys leftOut, DatabaseChoice choice) {
    this.choice = choice;
    this.session = session;
    this.state = state;
    this.leftOut = leftOut;
  }

  /**
   * Removes an earlier run's partial objects, and resumes from its checkpoint if that is valid.
   *
   * @param what the source and options, which identify this import across runs
   */
  void begin(String what, Source source, TargetKeys target) {
    String cluster = ClusterSummary.ask(session).id();
    kept = state.load();
    if (!kept.isEmpty()) {
      if (!cluster.equals(kept.getString(INTO)) || !kept.containsKey(RUN)) {
        throw new CommandFailedException(
            ExitCode.FAILED,
            state.file()
                + " belongs to an import into another cluster, or not from Redis: finish that"
                + " import, delete the file, or give another --state");
      }
      target.remove(database(), names(OBJECTS));
      Optional<String> obstacle = obstacle(what, source, target);
      session.warn(
          "raftwood: "
              + obstacle
                  .map(why -> why + ": all keys are read from the beginning")
                  .orElse(
                      "resuming after "
                          + LeftOutKeys.counted(done())
                          + ", according to "
                          + state.file()));
      obstacle.ifPresent(why -> kept.clear());
    }
    leftOut.goOn(kept);
    strings.addAll(names(STRINGS));
    waiting.addAll(strings);
    waiting.addAll(names(WAITING));
    kept.putAll(Map.of(INTO, cluster, WHAT, what, RUN, source.runId()));
    kept.putIfAbsent(DATABASE, choice.target());
    kept.putIfAbsent(WRITES, source.writes());
    kept.putIfAbsent(EVICTED, source.evictedKeys());
    kept.putIfAbsent(WITNESSES, new JSONObject());
    save();
  }

  private Optional<String> obstacle(String what, Source source, TargetKeys target) {
    if (!what.equals(kept.getString(WHAT))) {
      return Optional.of(
          state.file() + " belongs to another source, pattern, database or import mode");
    }
    // The scan order differs between Redis processes.
    if (source.runId().isEmpty() || !source.runId().equals(kept.getString(RUN))) {
      return Optional.of("Redis may have restarted, so its cursor is no longer valid");
    }
    JSONObject witnesses = kept.getJSONObject(WITNESSES);
    Map<Integer, List<Bytes>> living =
        witnesses.keySet().stream()
            .filter(
                name -> witnesses.getLongValue(name) > System.currentTimeMillis() + WITNESS_MILLIS)
            .collect(
                Collectors.groupingBy(
                    name ->
                        name.contains(":")
                            ? Integer.parseInt(name.substring(0, name.indexOf(':')))
                            : 0,
                    Collectors.mapping(
                        name -> Bytes.fromHex(name.substring(name.indexOf(':') + 1)),
                        Collectors.toList())));
    return living.entrySet().stream()
            .anyMatch(
                in -> target.present(in.getKey(), in.getValue()).size() < in.getValue().size())
        ? Optional.of("keys that were imported are not in the cluster any more")
        : Optional.empty();
  }

  private List<Bytes> names(String field) {
    return kept.containsKey(field)
        ? kept.getList(field, String.class).stream().map(Bytes::fromHex).toList()
        : List.of();
  }

  private void put(String field, Stream<Bytes> names) {
    kept.put(field, new JSONArray(names.map(Bytes::toHex).toList()));
  }

  DatabaseChoice choice() {
    return choice;
  }

  /** The target's database that is being filled. */
  int database() {
    return kept.getIntValue(DATABASE);
  }

  /** Moves on to the database {@code next}, once the current one is finished. */
  void advanceTo(int next) {
    kept.put(DATABASE, next);
    kept.remove(CURSOR);
    strings.clear();
    save();
  }

  /** The cursor of the next {@code SCAN}; empty after the last. */
  Optional<String> cursor() {
    return kept.containsKey(CURSOR)
        ? Optional.of(kept.getString(CURSOR)).filter(at -> !at.equals(RedisReads.FIRST_CURSOR))
        : Optional.of(RedisReads.FIRST_CURSOR);
  }

  /** Records a step of {@code SCAN}, whose {@code names} become pending. */
  void scanned(String cursor, List<Bytes> names) {
    kept.put(CURSOR, cursor);
    waiting.addAll(names);
  }

  boolean isWaiting(Bytes name) {
    return waiting.contains(name);
  }

  List<Bytes> waiting() {
    return List.copyOf(waiting);
  }

  /** The pending keys not sent yet: if the target has one, another client wrote it. */
  List<Bytes> unsent() {
    return waiting.stream().filter(name -> !isInFlight(name)).toList();
  }

  boolean isInFlight(Bytes name) {
    return strings.contains(name) || objects.contains(name);
  }

  /** Notes on disk that these keys are in flight too. */
  void inFlight(List<Bytes> moreStrings, List<Bytes> moreObjects) {
    strings.addAll(moreStrings);
    objects.addAll(moreObjects);
    save();
  }

  /** Notes on disk that the cluster has no incomplete part of these keys. */
  void landed(Set<Bytes> names) {
    names.forEach(objects::remove);
    save();
  }

  /** Notes on disk that the keys of {@code expiries} are complete unless they were left out. */
  void written(Map<Bytes, Long> expiries) {
    List<Map.Entry<Bytes, Long>> stored =
        expiries.entrySet().stream().filter(key -> isWaiting(key.getKey())).toList();
    stored.forEach(key -> settle(key.getKey(), WRITTEN));
    JSONObject witnesses = kept.getJSONObject(WITNESSES);
    String prefix = database() == 0 ? "" : database() + ":";
    stored.stream()
        .max(Comparator.comparingLong(RedisPosition::end))
        .ifPresent(key -> witnesses.put(prefix + key.getKey().toHex(), end(key)));
    if (witnesses.size() > WITNESSES_MAX) {
      // Keeps the earliest and the latest witnesses.
      witnesses.remove(List.copyOf(witnesses.keySet()).get(WITNESSES_MAX / 2));
    }
    landed(expiries.keySet());
  }

  private static long end(Map.Entry<Bytes, Long> expiry) {
    return expiry.getValue() == 0 ? Long.MAX_VALUE : expiry.getValue();
  }

  /** The target has the key, and keeps it. */
  void present(Bytes name) {
    settle(name, KEPT);
  }

  /** The source does not have the key any more. */
  void gone(Bytes name) {
    settle(name, GONE);
  }

  void leftOut(Bytes name, String why) {
    waiting.remove(name);
    leftOut.add(choice.all() ? database() : 0, name, why);
  }

  /** Counts what the target has rejected. */
  void refused(long items) {
    kept.put(REFUSED, kept.getLongValue(REFUSED) + items);
  }

  private void settle(Bytes name, String count) {
    waiting.remove(name);
    kept.put(count, kept.getLongValue(count) + 1);
  }

  void save() {
    strings.retainAll(waiting);
    // The names are most of the file, so none of the strings is in it twice.
    put(WAITING, waiting.stream().filter(name -> !strings.contains(name)));
    put(STRINGS, strings.stream());
    put(OBJECTS, objects.stream());
    leftOut.keepIn(kept);
    state.saveDurably(kept);
  }

  /** The number of keys that are written, kept or gone. */
  long done() {
    return Stream.of(WRITTEN, KEPT, GONE).mapToLong(kept::getLongValue).sum();
  }

  /** Whether the source was written to since the first run began. */
  boolean sawWrites(WriteCount now) {
    return now.hasWritesSince(WriteCount.parse(kept.getString(WRITES)));
  }

  /** How many keys the source has evicted since the first run began. */
  long evicted(RedisInfo now) {
    return Math.max(0, now.evictedKeys() - kept.getLongValue(EVICTED));
  }

  /** A summary of the outcomes over all runs. */
  public String counts() {
    return LeftOutKeys.counted(kept.getLongValue(WRITTEN))
        + " written, "
        + (kept.getLongValue(KEPT) + " kept as they were, ")
        + (kept.getLongValue(GONE) + " gone meanwhile, ")
        + (leftOut.count() + " left out");
  }

  /** Descriptions of the scanned data that was not imported. */
  public List<String> gaps() {
    List<String> gaps = new ArrayList<>(leftOut.summary());
    if (kept.getLongValue(REFUSED) > 0) {
      gaps.add("the values whose keys another client changed in the cluster during the import");
    }
    return gaps;
  }

  /** Deletes the checkpoint of the finished import. */
  void end() {
    state.delete();
  }
}
