package io.raftwood.cluster.command;

import io.raftwood.cluster.ClusterFields;
import io.raftwood.cluster.GroupPreference;
import io.raftwood.cluster.HealingPolicy;
import java.util.List;

/** A command that changes where replicas should be. */
public sealed interface PlacementCommand extends ClusterCommand {
  /** Ids of the slot table have 16 decimal digits: they end below this. */
  long TABLE_ID_END = 10_000_000_000_000_000L;

  /**
   * Changes the desired placement: nodes are marked and groups get other voters, all at once. A
   * node that is new to a group must have registered itself and be active once the marks are made;
   * below feature level 9, the meta group's voters can only be put in another order.
   *
   * @param marks nodes that get another standing; that of a standby from feature level 10
   * @param groups distinct groups with all their voters; a learner among these stops being one
   * @param expectedEpoch the map's epoch that the change was planned on; 0 = any
   */
  record ChangePlacement(
      List<MemberStateChange> marks, List<GroupPreference> groups, long expectedEpoch)
      implements PlacementCommand {
    public ChangePlacement {
      marks = List.copyOf(marks);
      groups = List.copyOf(groups);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.changePlacement(this);
    }
  }

  /** Sets the zones in which leaders are preferred, the best first. It moves no leader. */
  record PreferZones(List<String> zones) implements PlacementCommand {
    /** Bounds the map. */
    public static final int ZONES_MAX = 16;

    public PreferZones {
      zones = List.copyOf(zones);
      zones.forEach(ClusterFields::checkName);
      if (zones.size() > ZONES_MAX) {
        throw new IllegalArgumentException("more than " + ZONES_MAX + " zones");
      }
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.preferZones(this);
    }
  }

  /** Turns healing on or off; see {@link HealingPolicy} for the delay. */
  record SetHealing(long delayMillis) implements PlacementCommand {
    public SetHealing {
      if (!HealingPolicy.isDelay(delayMillis)) {
        throw new IllegalArgumentException("a delay of " + delayMillis + " ms");
      }
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.setHealing(this);
    }
  }

  /** Replaces the end of the pause of healing, in milliseconds since 1970. */
  record PauseHealing(long untilMillis) implements PlacementCommand {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.pauseHealing(this);
    }
  }

  /**
   * Like {@link ChangePlacement}, and notes that {@code node} was healed at {@code millis} since
   * 1970. The epoch keeps it from overtaking a pause, or the node's start.
   */
  record Heal(String node, List<GroupPreference> groups, long expectedEpoch, long millis)
      implements PlacementCommand {
    public Heal {
      groups = List.copyOf(groups);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.heal(this);
    }
  }

  /** Forgets that {@code node} was healed: it is back. */
  record EndHealing(String node) implements PlacementCommand {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.endHealing(this);
    }
  }

  /**
   * Issues an id for {@code set_table}, good for ten seconds of replicated time; at most 128 are
   * outstanding.
   *
   * @param id drawn by the proposer, 0..10^16-1
   */
  record IssueTableId(long id) implements PlacementCommand {
    public IssueTableId {
      checkTableId(id);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.issueTableId(this);
    }
  }

  /**
   * Uses an id up and, in the same step, changes the placement of groups. An id that is not
   * outstanding and a map that has moved on change nothing; every other outcome uses the id up.
   *
   * @param id an id that was issued
   * @param preferences distinct groups; empty = the id alone is used up
   * @param expectedEpoch the map's epoch that the preferences were made from; 0 = whatever it is
   */
  record RedeemTableId(long id, List<GroupPreference> preferences, long expectedEpoch)
      implements PlacementCommand {
    public RedeemTableId {
      checkTableId(id);
      preferences = List.copyOf(preferences);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.redeemTableId(this);
    }
  }

  private static void checkTableId(long id) {
    if (id < 0 || id >= TABLE_ID_END) {
      throw new IllegalArgumentException("an id of 16 digits, not " + id);
    }
  }
}
