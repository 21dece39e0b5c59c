package io.raftwood.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The cache's part of the cluster map: each node's cache incarnation and each cache group's voters.
 *
 * <p>A voter whose node has registered a later cache incarnation has lost its vote and its log, and
 * never replies again. While the intact voters form a quorum, the group continues and adds the new
 * incarnations. Otherwise its content is lost, and it restarts empty in the next epoch. A voter
 * that is merely unreachable counts as intact.
 *
 * @param members nodes that have registered a cache incarnation, in the order of registration
 * @param groups the cache groups
 */
public record CacheRoster(List<CacheMember> members, List<CacheGroup> groups) {
  /** No cache. */
  public static final CacheRoster NONE = new CacheRoster(List.of(), List.of());

  private static final String PREFIX = "cache-";

  public CacheRoster {
    members = List.copyOf(members);
    groups = List.copyOf(groups);
  }

  /** Whether {@code group} names a cache group, of whatever epoch. */
  public static boolean names(String group) {
    return group.startsWith(PREFIX);
  }

  /** The base name of the cache group with {@code number}, from 0. */
  public static String baseName(int number) {
    return PREFIX + number;
  }

  /** The current cache incarnation of the node called {@code name}. */
  public Optional<CacheMember> member(String name) {
    return members.stream().filter(member -> member.node().equals(name)).findFirst();
  }

  /** The group whose present epoch is called {@code name}. */
  public Optional<CacheGroup> group(String name) {
    return groups.stream().filter(group -> group.name().equals(name)).findFirst();
  }

  /** Whether {@code group} is a cache that has begun, and {@code node} has no memory for it. */
  public boolean lacksMemory(String group, String node) {
    return group(group).filter(cache -> cache.epoch() > 0).isPresent() && member(node).isEmpty();
  }

  /** Whether the {@code seats} whose cache incarnation is still current form a quorum. */
  public boolean remembers(List<CacheVoter> seats) {
    long kept = seats.stream().filter(this::present).count();
    return 2 * kept > seats.size();
  }

  /** Whether the voter's node has registered no later cache incarnation. */
  public boolean present(CacheVoter seat) {
    return member(seat.node()).map(CacheMember::index).equals(Optional.of(seat.index()));
  }

  /** Whether the content of {@code group} is certainly lost. */
  public boolean lost(CacheGroup group) {
    return !remembers(group.seated()) && (group.next().isEmpty() || !remembers(group.next()));
  }

  /**
   * Whether the content of {@code group} may be lost: a change of voters was requested, and only
   * one of the two configurations has an intact quorum.
   */
  public boolean doubtful(CacheGroup group) {
    return !group.next().isEmpty() && remembers(group.seated()) != remembers(group.next());
  }

  /**
   * The initial voters of the next epoch: the {@code voters} that have a cache incarnation. Empty
   * unless they are a majority.
   */
  public List<CacheVoter> founders(List<String> voters) {
    List<CacheVoter> seats =
        voters.stream()
            .map(this::member)
            .flatMap(Optional::stream)
            .map(member -> new CacheVoter(member.node(), member.index()))
            .toList();
    return 2 * seats.size() > voters.size() ? seats : List.of();
  }

  /** A copy with {@code changed} as its node's current cache incarnation. */
  public CacheRoster with(CacheMember changed) {
    boolean known = member(changed.node()).isPresent();
    List<CacheMember> all =
        new ArrayList<>(
            members.stream()
                .map(member -> member.node().equals(changed.node()) ? changed : member)
                .toList());
    if (!known) {
      all.add(changed);
    }
    return new CacheRoster(all, groups);
  }

  /** A copy without the cache incarnation of the node called {@code name}. */
  public CacheRoster without(String name) {
    return new CacheRoster(
        members.stream().filter(member -> !member.node().equals(name)).toList(), groups);
  }

  /** A copy in which {@code changed} replaces the group with the same base name. */
  public CacheRoster with(CacheGroup changed) {
    return new CacheRoster(
        members,
        groups.stream()
            .map(group -> group.base().equals(changed.base()) ? changed : group)
            .toList());
  }
}
