package io.raftwood.cli.transfer.follow;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.Gaps;
import io.raftwood.cli.transfer.redis.RedisHeadroom;
import io.raftwood.cli.transfer.redis.RedisInfo;
import io.raftwood.cli.transfer.source.DatabaseChoice;
import io.raftwood.cli.transfer.state.LeftOutKeys;
import io.raftwood.cli.transfer.state.TransferState;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The warnings and gaps of {@code import --follow}. Each kind is printed when it arises, and its
 * latest text is kept for the run that finishes. Thread-safe.
 */
final class FollowWarnings {
  private static final String TEXTS = "texts";
  private static final String GAP = "gap: ";
  private static final String RUN = "run";
  private static final String COUNTER = "counter";
  private static final String EVICTED = "evicted";
  private static final String ALLOWED = "evictionAllowed";

  private final DatabaseChoice choice;
  private final boolean evictionAllowed;
  private final Consumer<String> err;
  private final Set<String> printed = new HashSet<>();
  private Optional<TransferState> file = Optional.empty();
  private JSONObject json = JSONObject.of(TEXTS, new JSONObject());
  private String saved = "";
  private boolean otherTime;

  FollowWarnings(DatabaseChoice choice, boolean evictionAllowed, Consumer<String> err) {
    this.choice = choice;
    this.evictionAllowed = evictionAllowed;
    this.err = err;
  }

  /** Goes on from what earlier runs have left in {@code kept}. */
  synchronized void keepIn(TransferState kept) {
    file = Optional.of(kept);
    take(kept.load());
  }

  /** The warnings as one line, for {@link #adopt} in another process. */
  synchronized String report() {
    return json.toString();
  }

  /** Prints what is new in the {@link #report} of the follower that finishes. */
  synchronized void adopt(String report) {
    take(JSON.parseObject(report));
    texts().keySet().forEach(this::print);
  }

  private void take(JSONObject other) {
    json = other;
    json.putIfAbsent(TEXTS, new JSONObject());
    json.put(ALLOWED, evictionAllowed || json.getBooleanValue(ALLOWED));
  }

  synchronized void observe(RedisInfo info) {
    countEvictions(info);
    RedisHeadroom.shortageForBacklog(info).ifPresent(why -> put("headroom", "Redis " + why));
    otherTime = info.hasOtherTime();
    if (otherTime) {
      put("clock", RedisInfo.OTHER_TIME);
    }
    info.databases()
        .forEach((number, keys) ->
            choice
                .gaps(Map.of(number, keys))
                .forEach(gap -> put("database " + number, "not followed: " + gap)));
    save();
  }

  private void countEvictions(RedisInfo info) {
    long before = json.getLongValue(COUNTER);
    long now = info.evictedKeys();
    // A lower count follows CONFIG RESETSTAT. That of another process may be from long ago.
    long more = now < before ? now : now - before;
    if (more > 0 && info.runId().equals(json.getString(RUN))) {
      json.put(EVICTED, json.getLongValue(EVICTED) + more);
      put(EVICTED, "Redis has evicted " + evicted() + " so far: raise its maxmemory");
    }
    json.putAll(Map.of(RUN, info.runId(), COUNTER, now));
  }

  private String evicted() {
    return LeftOutKeys.counted(json.getLongValue(EVICTED));
  }

  /** Adds a warning whose text never changes. */
  synchronized void add(String text) {
    put(text, text);
    save();
  }

  /** Adds a warning of something that the cluster lacks. */
  synchronized void addGap(String text) {
    put(GAP + text, text);
    save();
  }

  /** The clocks matter only now: while expiries were held, the source's alone has decided. */
  synchronized void expiriesAreRestored() {
    if (otherTime) {
      addGap(RedisInfo.OTHER_TIME);
    }
  }

  private void put(String kind, String text) {
    texts().put(kind, text);
    print(kind);
  }

  synchronized void repeat() {
    printed.clear();
    texts().keySet().forEach(this::print);
  }

  private void print(String kind) {
    if (printed.add(kind)) {
      err.accept("raftwood: warning: " + texts().getString(kind));
    }
  }

  private JSONObject texts() {
    return json.getJSONObject(TEXTS);
  }

  private void save() {
    try {
      if (!saved.equals(report())) {
        file.ifPresent(kept -> kept.saveDurably(json));
        saved = report();
      }
    } catch (CommandFailedException e) {
      put("file", e.getMessage());
    }
  }

  /** Those of all runs. Evicted keys are one, unless a run has allowed that. */
  synchronized Gaps gaps() {
    Gaps gaps = new Gaps();
    texts().keySet().stream()
        .filter(kind -> kind.startsWith(GAP))
        .map(texts()::getString)
        .forEach(gaps::add);
    if (json.containsKey(EVICTED) && !json.getBooleanValue(ALLOWED)) {
      gaps.add("the cluster lacks up to " + evicted() + " that Redis evicted");
    }
    return gaps;
  }
}
