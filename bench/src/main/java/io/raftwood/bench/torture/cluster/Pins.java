package io.raftwood.bench.torture.cluster;

import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bench.torture.check.CheckResult;
import io.raftwood.bench.torture.timeline.Waits;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Reads and changes the pins of databases. Thread-safe. */
public final class Pins {
  /** The database that faults pin and unpin. */
  public static final int CHANGING_DATABASE = 9;

  private final List<AdminEndpoints> admin;
  private final Map<Integer, Integer> established = new ConcurrentHashMap<>();
  private volatile boolean used;

  Pins(List<AdminEndpoints> admin) {
    this.admin = List.copyOf(admin);
  }

  /** Pins an empty database for the rest of the run. */
  public void establish(int database, int slot) throws IOException {
    established.put(database, slot);
    Waits.Condition pinned =
        () -> {
          change(0, database, OptionalInt.of(slot));
          return awaitSettled().filter(this::hasEstablished).isPresent();
        };
    if (!Waits.until(TortureCluster.READY_LIMIT, pinned)) {
      throw new IOException("database " + database + " could not be pinned");
    }
  }

  /** Unpins an empty database, which then gets no default pin either. */
  public void spread(int database) throws IOException {
    Waits.Condition spread =
        () -> {
          admin.get(0).pin(database, OptionalInt.empty());
          return awaitSettled().filter(slots -> !slots.containsKey(database)).isPresent();
        };
    if (!Waits.until(TortureCluster.READY_LIMIT, spread)) {
      throw new IOException("database " + database + " could not be unpinned");
    }
  }

  /** Asks one node to pin {@code database} to {@code slot}, or without one to unpin it. */
  public void change(int asked, int database, OptionalInt slot) throws IOException {
    admin.get(asked).pin(database, slot);
    used = true;
  }

  /** The slots by database; empty while a change is in progress, or the nodes differ. */
  public Optional<Map<Integer, Integer>> settled() {
    Set<Map<Integer, Integer>> views = new HashSet<>();
    try {
      for (AdminEndpoints node : admin) {
        JSONObject state = node.databases();
        if (state.getBooleanValue("changing")) {
          return Optional.empty();
        }
        views.add(
            state.getList("databases", JSONObject.class).stream()
                .filter(one -> one.getBooleanValue("pinned"))
                .collect(
                    Collectors.toMap(
                        one -> one.getInteger("database"), one -> one.getInteger("slot"))));
      }
    } catch (IOException e) {
      return Optional.empty();
    }
    return views.stream().findFirst().filter(view -> views.size() == 1);
  }

  /** Waits for {@link #settled}; empty if that takes too long. */
  public Optional<Map<Integer, Integer>> awaitSettled() {
    Set<Map<Integer, Integer>> found = new HashSet<>();
    Waits.until(TortureCluster.READY_LIMIT, () -> settled().map(found::add).isPresent());
    return found.stream().findFirst();
  }

  /** The verdict after the last healing; none if no change was accepted. */
  public Optional<CheckResult> result() {
    if (!used) {
      return Optional.empty();
    }
    String name = "pin: finished, and the same on all nodes";
    Optional<Map<Integer, Integer>> slots = awaitSettled();
    String detail = slots.map(all -> "slots by database " + all).orElse("not settled");
    return Optional.of(
        slots.filter(this::hasEstablished).isPresent()
            ? CheckResult.passed(name, detail)
            : CheckResult.failed(name, detail));
  }

  private boolean hasEstablished(Map<Integer, Integer> slots) {
    return slots.entrySet().containsAll(established.entrySet());
  }
}
