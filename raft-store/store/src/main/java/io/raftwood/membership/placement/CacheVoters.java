package io.raftwood.membership.placement;

import io.raftwood.cluster.CacheGroup;
import io.raftwood.cluster.CacheVoter;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.command.CacheRosterCommand;
import io.raftwood.cluster.command.ClusterCommand;
import io.raftwood.raft.PeerId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Ensures that the meta group knows a cache group's voters before they can vote: a voter change is
 * requested only once the map records it, and counts as in force only once the group's leader
 * confirms it. Otherwise the meta group could not tell whether a quorum is still intact.
 */
public final class CacheVoters {
  private final Consumer<ClusterCommand> propose;

  /** Tells the meta group by {@code propose}, which does not block and may fail silently. */
  public CacheVoters(Consumer<ClusterCommand> propose) {
    this.propose = propose;
  }

  /**
   * What to ask of the leader of {@code group} now.
   *
   * @param actual the group's configuration, as its leader reports it
   * @param wanted the step that the placement asks for
   */
  public Optional<MembershipStep> admit(
      ClusterMap map, CacheGroup group, GroupPlacement actual, Optional<MembershipStep> wanted) {
    List<CacheVoter> voting = seats(map, actual.voters());
    if (!group.next().isEmpty() && same(voting, group.next())) {
      // The change may be uncommitted. A repeated request returns once it is committed.
      return Optional.of(new MembershipStep.ChangeVoters(actual.voters()));
    }
    if (!same(voting, group.seated())) {
      propose.accept(new CacheRosterCommand.RecordCacheVoters(group.name(), voting, false));
      return Optional.empty();
    }
    if (wanted.isPresent() && wanted.get() instanceof MembershipStep.ChangeVoters change) {
      List<CacheVoter> next = seats(map, change.voters());
      if (!same(next, group.next())) {
        propose.accept(new CacheRosterCommand.RecordCacheVoters(group.name(), next, false));
        return Optional.empty();
      }
    }
    return wanted;
  }

  /** The leader of {@code group} says that {@code step} is in force. */
  public void done(ClusterMap map, String group, MembershipStep step) {
    if (step instanceof MembershipStep.ChangeVoters change) {
      propose.accept(
          new CacheRosterCommand.RecordCacheVoters(group, seats(map, change.voters()), true));
    }
  }

  private static boolean same(List<CacheVoter> one, List<CacheVoter> other) {
    return new HashSet<>(one).equals(new HashSet<>(other));
  }

  private static List<CacheVoter> seats(ClusterMap map, List<PeerId> peers) {
    return peers.stream()
        .flatMap(peer ->
            map.nodes().stream()
                .filter(node -> hosts(node, peer))
                .map(node -> new CacheVoter(node.name(), peer.index())))
        .toList();
  }

  private static boolean hosts(NodeRecord node, PeerId peer) {
    return node.raft().host().equals(peer.host()) && node.raft().port() == peer.port();
  }
}
