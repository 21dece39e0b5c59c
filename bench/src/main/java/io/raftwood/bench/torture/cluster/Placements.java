package io.raftwood.bench.torture.cluster;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * Who votes in which group, as the nodes say, and wishes for that. Who voted when the cluster was
 * new is wanted again after all faults. Thread-safe.
 */
public final class Placements {
  private final List<AdminEndpoints> admin;
  private final IntPredicate responding;
  private final Map<String, List<String>> first = new LinkedHashMap<>();
  private List<ObservedPlacement> dataGroups = List.of();

  /**
   * Of the nodes that {@code admin} asks, by their numbers.
   *
   * @param responding whether a node can be expected to answer
   */
  Placements(List<AdminEndpoints> admin, IntPredicate responding) {
    this.admin = List.copyOf(admin);
    this.responding = responding;
  }

  /** Takes what is wanted now for what will be wanted for ever; whether {@code groups} are done. */
  boolean remember(int groups) throws IOException {
    List<ObservedPlacement> now = groups(0);
    remember(now);
    return now.size() >= groups && now.stream().allMatch(ObservedPlacement::done);
  }

  synchronized void remember(List<ObservedPlacement> groups) {
    groups.forEach(group -> first.put(group.group(), group.wanted()));
  }

  /** Where the replicas of all groups should be and are, as one node knows. */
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

  /** Where all replicas should be and are, for people. */
  public String text() {
    try {
      return groups(0).toString();
    } catch (IOException e) {
      return e.getMessage();
    }
  }

  /** Who voted in {@code group} when the cluster was new, the first of whom was to lead. */
  public synchronized List<String> firstVoters(String group) {
    return first.getOrDefault(group, List.of());
  }

  /** Asks one node for voters of {@code group}; with {@code force} for fewer, too. */
  public void place(int asked, String group, List<String> voters, boolean force)
      throws IOException {
    admin.get(asked).place(group, voters, force);
  }

  /** Whether these vote in {@code group} and nobody else, as any node knows. */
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

  /** Whether everything is where it was at first; asks for it where it is not wanted any more. */
  boolean restored() throws IOException {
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

  /** Asks the cluster for voters. */
  @FunctionalInterface
  interface Wish {
    /** Asks for {@code voters}. */
    void place(String group, List<String> voters) throws IOException;
  }
}
