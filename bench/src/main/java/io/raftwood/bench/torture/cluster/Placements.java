package io.raftwood.bench.torture.cluster;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * Reads and changes the voters of each group, and remembers the original ones, which are restored
 * after all faults. Thread-safe.
 */
public final class Placements {
  private final List<AdminEndpoints> admin;
  private final IntPredicate responding;
  private final Pins pins;
  private final Map<String, List<String>> first = new LinkedHashMap<>();
  private List<ObservedPlacement> dataGroups = List.of();

  /**
   * Uses the endpoints in {@code admin}, indexed by node number.
   *
   * @param responding whether a node can be expected to respond
   */
  Placements(List<AdminEndpoints> admin, IntPredicate responding) {
    this.admin = List.copyOf(admin);
    this.responding = responding;
    this.pins = new Pins(admin);
  }

  public Pins pins() {
    return pins;
  }

  /**
   * Remembers the current placement as the original one; returns whether {@code groups} are done.
   */
  boolean remember(int groups) throws IOException {
    List<ObservedPlacement> now = groups(0);
    remember(now);
    return now.size() >= groups && now.stream().allMatch(ObservedPlacement::done);
  }

  synchronized void remember(List<ObservedPlacement> groups) {
    groups.forEach(group -> first.put(group.group(), group.wanted()));
  }

  /** The desired and actual placement of all groups, as one node knows it. */
  public List<ObservedPlacement> groups(int asked) throws IOException {
    List<ObservedPlacement> groups = admin.get(asked).groups();
    noteSplits(ObservedPlacement.ofData(groups));
    return groups;
  }

  /** A new group belongs on the first voters of the group that had its slots. */
  synchronized void noteSplits(List<ObservedPlacement> now) {
    if (now.size() <= dataGroups.size()) {
      return;
    }
    for (ObservedPlacement parent : dataGroups) {
      now.stream()
          .filter(child -> parent.owns(child.firstSlot()))
          .forEach(child -> first.putIfAbsent(child.group(), firstVoters(parent.group())));
    }
    dataGroups = now;
  }

  /** The data groups after the last split that was seen, in the order of their slots. */
  public synchronized List<ObservedPlacement> dataGroups() {
    return dataGroups;
  }

  /** Asks one node to split the slots from {@code cut} on off {@code group}. */
  public void split(int asked, String group, int cut) throws IOException {
    admin.get(asked).split(group, cut);
  }

  boolean growthDone() throws IOException {
    return admin.get(0).growthDone();
  }

  /** The desired and actual placement of all groups, for reports. */
  public String text() {
    try {
      return groups(0).toString();
    } catch (IOException e) {
      return e.getMessage();
    }
  }

  /** The original voters of {@code group}, with the preferred leader first. */
  public synchronized List<String> firstVoters(String group) {
    return first.getOrDefault(group, List.of());
  }

  /** Sets the voters of {@code group} through one node; {@code force} allows fewer than before. */
  public void place(int asked, String group, List<String> voters, boolean force)
      throws IOException {
    admin.get(asked).place(group, voters, force);
  }

  /** Asks one node to demote or promote {@code node}; returns true, or throws. */
  public boolean change(int asked, String verb, String node) throws IOException {
    admin.get(asked).change(verb, node);
    return true;
  }

  /** Whether exactly these nodes vote in {@code group}, according to any node. */
  public boolean placed(String group, List<String> voters) throws IOException {
    for (int node = 0; node < admin.size(); node++) {
      if (responding.test(node)) {
        return groups(node).stream()
            .filter(one -> one.group().equals(group) && one.done())
            .anyMatch(one -> Set.copyOf(one.actual()).equals(Set.copyOf(voters)));
      }
    }
    return false;
  }

  /** Whether all groups have their original voters; requests them where others are desired. */
  public boolean restored() throws IOException {
    return restored(groups(0), (group, voters) -> place(0, group, voters, false));
  }

  boolean restored(List<ObservedPlacement> groups, Wish place) throws IOException {
    boolean restored = !groups.isEmpty();
    for (ObservedPlacement group : groups) {
      List<String> voters = firstVoters(group.group());
      if (!voters.isEmpty() && !Set.copyOf(voters).equals(Set.copyOf(group.wanted()))) {
        place.place(group.group(), voters);
        restored = false;
      }
      restored &= group.done();
    }
    return restored;
  }

  /** A request to change a group's voters. */
  @FunctionalInterface
  interface Wish {
    void place(String group, List<String> voters) throws IOException;
  }
}
