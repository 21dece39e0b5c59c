package io.raftwood.redis.blocking;

import io.raftwood.slot.DatabaseKey;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Keeps each wait of this node's clients in the group that has its keys, also after a split.
 * Confined to {@link WaitTasks}.
 */
final class WaitRouter {
  private final BlockingHost host;
  private final Function<String, NodeWaits> newGroup;
  private final Map<String, NodeWaits> groups = new HashMap<>();
  private final Map<Long, Placed> waits = new LinkedHashMap<>();
  private int slotEpoch;

  private record Placed(NodeWaits.Wait entry, List<DatabaseKey> keys, String group) {}

  WaitRouter(BlockingHost host, Function<String, NodeWaits> newGroup) {
    this.host = host;
    this.newGroup = newGroup;
  }

  /**
   * Adds {@code wait}, or resumes it after a wake-up.
   *
   * @param keys all keys of the call. If a split has separated them, the call is woken and then
   *     refused like a new one
   */
  void add(NodeWaits.Wait wait, List<DatabaseKey> keys) {
    Optional<String> group = host.groupOf(keys);
    if (!group.equals(Optional.ofNullable(waits.get(wait.id())).map(Placed::group))) {
      remove(wait.id());
    }
    if (group.isEmpty()) {
      wait.listener().woken(() -> {});
      return;
    }
    waits.put(wait.id(), new Placed(wait, keys, group.get()));
    groups.computeIfAbsent(group.get(), newGroup).add(wait);
  }

  void remove(long id) {
    Optional.ofNullable(waits.remove(id))
        .ifPresent(placed -> groups.get(placed.group()).remove(id));
  }

  void wake(String group, List<Long> ids) {
    Optional.ofNullable(groups.get(group)).ifPresent(known -> known.wake(ids));
  }

  /** See {@link NodeWaits#afterTakes}. */
  void afterTakes(String group, Runnable task) {
    Optional.ofNullable(groups.get(group)).ifPresentOrElse(known -> known.afterTakes(task), task);
  }

  boolean isIdle() {
    return groups.values().stream().allMatch(NodeWaits::isIdle);
  }

  void tick() {
    int now = host.groups().slotEpoch();
    if (now != slotEpoch) {
      slotEpoch = now;
      for (Placed placed : List.copyOf(waits.values())) {
        if (!host.groupOf(placed.keys()).equals(Optional.of(placed.group()))) {
          add(placed.entry(), placed.keys());
        }
      }
    }
    groups.values().forEach(NodeWaits::tick);
  }
}
