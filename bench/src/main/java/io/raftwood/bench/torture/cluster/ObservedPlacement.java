package io.raftwood.bench.torture.cluster;

import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bench.torture.check.SlotNames;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The desired and actual placement of a group's replicas.
 *
 * @param group its name
 * @param firstSlot the first of its slots
 * @param endSlot the slot after its last
 * @param settled whether the replicas are where they should be
 * @param wanted voters, the first of which is to lead
 * @param actual voters, as the leader knows them; empty if no leader is known
 * @param learners non-voting replicas, as the leader knows them
 */
public record ObservedPlacement(
    String group,
    int firstSlot,
    int endSlot,
    boolean settled,
    List<String> wanted,
    List<String> actual,
    List<String> learners) {
  public ObservedPlacement {
    wanted = List.copyOf(wanted);
    actual = List.copyOf(actual);
    learners = List.copyOf(learners);
  }

  /** Reads one group of the response of {@code /admin/groups}. */
  static ObservedPlacement parse(JSONObject group) {
    return new ObservedPlacement(
        group.getString("name"),
        group.getIntValue("firstSlot"),
        group.getIntValue("endSlot"),
        group.getBooleanValue("settled"),
        nodes(group.getJSONObject("wanted"), "voters"),
        nodes(group.getJSONObject("actual"), "voters"),
        nodes(group.getJSONObject("actual"), "learners"));
  }

  private static List<String> nodes(JSONObject hosts, String which) {
    JSONArray nodes = hosts == null ? null : hosts.getJSONArray(which);
    return nodes == null ? List.of() : nodes.toList(String.class);
  }

  /** The data groups among {@code groups}, in the order of their slots. */
  static List<ObservedPlacement> ofData(List<ObservedPlacement> groups) {
    return groups.stream()
        .filter(one -> one.group.startsWith("data-"))
        .sorted(Comparator.comparingInt(ObservedPlacement::firstSlot))
        .toList();
  }

  static boolean coverEachSlotOnce(List<ObservedPlacement> groups) {
    return IntStream.range(0, SlotNames.SLOTS)
        .allMatch(slot -> groups.stream().filter(group -> group.owns(slot)).count() == 1);
  }

  /** One of the keys of this group that begin with {@code prefix}; another for each number. */
  public String key(String prefix, int number) {
    return IntStream.iterate(0, i -> i + 1)
        .mapToObj(i -> prefix + i)
        .filter(key -> owns(SlotNames.slot(key)))
        .skip(number)
        .findFirst()
        .orElseThrow();
  }

  public boolean owns(int slot) {
    return firstSlot <= slot && slot < endSlot;
  }

  /** Whether the actual voters are exactly the desired ones. */
  public boolean done() {
    return settled && Set.copyOf(wanted).equals(Set.copyOf(actual));
  }
}
