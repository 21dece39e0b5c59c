package io.raftwood.admin;

import io.raftwood.peer.NodeAddress;
import java.util.List;
import java.util.Map;

/** An operator's request to change nodes, replica placement or leadership. */
public sealed interface NodeChange {
  <R> R dispatch(Handler<R> handler);

  /** Adds a node, which then may be started with an empty disk. */
  record Add(String node, NodeAddress http, NodeAddress raft, boolean standby)
      implements NodeChange {
    /** An active node. */
    public Add(String node, NodeAddress http, NodeAddress raft) {
      this(node, http, raft, false);
    }

    public Add asStandby() {
      return new Add(node, http, raft, true);
    }

    /** A node at the addresses {@code http} and {@code raft}, both {@code host:port}. */
    public static Add at(String node, String http, String raft) {
      return new Add(node, NodeAddress.parse(http), NodeAddress.parse(raft));
    }

    /** Whether {@code text} is {@code host:port}, in printable ASCII. */
    public static boolean isAddress(String text) {
      if (!text.matches("[!-~]{1,260}")) {
        return false;
      }
      try {
        NodeAddress.parse(text);
        return true;
      } catch (IllegalArgumentException e) {
        return false;
      }
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.add(this);
    }
  }

  /** Removes a node that has been drained. */
  record Remove(String node) implements NodeChange {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.remove(this);
    }
  }

  /** Gives a node's replicas to others. */
  record Drain(String node) implements NodeChange {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.drain(this);
    }
  }

  /** Lets a node have replicas again. */
  record Undrain(String node) implements NodeChange {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.undrain(this);
    }
  }

  /** Makes a node a standby, and gives its votes to others. */
  record Demote(String node) implements NodeChange {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.demote(this);
    }
  }

  /** Makes a standby an active node. */
  record Promote(String node) implements NodeChange {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.promote(this);
    }
  }

  /** Gives all votes to {@code nodes}, and makes the other active nodes standbys. */
  record Switch(List<String> nodes) implements NodeChange {
    public Switch {
      nodes = List.copyOf(nodes);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.switchSite(this);
    }
  }

  /** Gives all replicas of one node to another. */
  record Replace(String old, String next) implements NodeChange {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.replace(this);
    }
  }

  /**
   * Sets the voters of a group.
   *
   * @param voters nodes; the first one is to lead
   * @param mayShrink whether they may be fewer than now
   */
  record AssignVoters(String group, List<String> voters, boolean mayShrink) implements NodeChange {
    public AssignVoters {
      voters = List.copyOf(voters);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.place(this);
    }
  }

  /** Has a group led by one of its voters, now and whenever it can. */
  record Lead(String group, String node) implements NodeChange {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.lead(this);
    }
  }

  /** Spreads leadership evenly. */
  record BalanceLeaders() implements NodeChange {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.balanceLeaders(this);
    }
  }

  /** Keeps leaders in {@code zones}, the best first; in none if it is empty. */
  record PreferZones(List<String> zones) implements NodeChange {
    public PreferZones {
      zones = List.copyOf(zones);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.preferZones(this);
    }
  }

  /** Spreads replicas evenly. */
  record Spread() implements NodeChange {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.spread(this);
    }
  }

  /**
   * Sets the first and second preferred leader of each group, as a slot table does.
   *
   * @param firsts nodes by group
   */
  record Table(Map<String, List<String>> firsts) implements NodeChange {
    public Table {
      firsts = Map.copyOf(firsts);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.table(this);
    }
  }

  /**
   * Gives up the content of a cache that has no leader, and has it start anew on other nodes.
   *
   * @param epoch the one to end; nothing is done if it has ended
   * @param lost all its voters that are down
   */
  record AbandonCache(long epoch, List<String> lost) implements NodeChange {
    public AbandonCache {
      lost = List.copyOf(lost);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.abandonCache(this);
    }
  }

  /** One method for each change. */
  interface Handler<R> {
    R add(Add change);

    R remove(Remove change);

    R drain(Drain change);

    R undrain(Undrain change);

    R demote(Demote change);

    R promote(Promote change);

    R switchSite(Switch change);

    R replace(Replace change);

    R place(AssignVoters change);

    R lead(Lead change);

    R balanceLeaders(BalanceLeaders change);

    R preferZones(PreferZones change);

    R spread(Spread change);

    R table(Table change);

    R abandonCache(AbandonCache change);
  }
}
