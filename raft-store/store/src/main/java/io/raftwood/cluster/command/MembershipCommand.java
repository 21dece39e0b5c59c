package io.raftwood.cluster.command;

import io.raftwood.cluster.ClusterFields;
import io.raftwood.cluster.GroupPreference;
import io.raftwood.cluster.Sharding;
import io.raftwood.cluster.formation.Formation;
import io.raftwood.peer.NodeAddress;
import java.util.List;
import java.util.Optional;

/** A command that forms the cluster, or changes its nodes. */
public sealed interface MembershipCommand extends ClusterCommand {
  /**
   * Founds the cluster: the first command of the meta group. Repeating it changes nothing.
   *
   * @param formation what the initial nodes agreed on
   */
  record FormCluster(Formation formation) implements MembershipCommand {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.formCluster(this);
    }
  }

  /**
   * A known node came back with an empty disk: its next incarnation takes the name over and the
   * present one is retired for good. Repeating it changes nothing.
   *
   * @param name the node's name
   * @param incarnation the new incarnation, 32 lower-case hexadecimal digits
   * @param starts the number of process starts of the new incarnation before the present one, which
   *     {@link RecordStart} counts
   */
  record RegisterIncarnation(String name, String incarnation, long starts)
      implements MembershipCommand {
    public RegisterIncarnation {
      ClusterFields.checkName(name);
      ClusterFields.checkIncarnation(incarnation);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.registerIncarnation(this);
    }
  }

  /**
   * A node's process started. Refused unless {@code starts} is above what was recorded: a number
   * seen before means that the disk was rolled back.
   *
   * @param name the node's name
   * @param incarnation the incarnation that started
   * @param starts the number of its process starts, this one included
   */
  record RecordStart(String name, String incarnation, long starts) implements MembershipCommand {
    public RecordStart {
      ClusterFields.checkName(name);
      ClusterFields.checkIncarnation(incarnation);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.recordStart(this);
    }
  }

  /**
   * Adds a node. It hosts a replica of the meta group, and nothing else, once it has registered
   * itself. Repeating it changes nothing.
   *
   * @param name a name that no node has
   * @param http where clients will reach it
   * @param raft where the other nodes will reach it
   * @param standby whether it is one, and so hosts the data groups too; from feature level 10
   */
  record AddNode(String name, NodeAddress http, NodeAddress raft, boolean standby)
      implements MembershipCommand {
    public AddNode {
      ClusterFields.checkName(name);
    }

    /** Adds an active node. */
    public AddNode(String name, NodeAddress http, NodeAddress raft) {
      this(name, http, raft, false);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.addNode(this);
    }
  }

  /**
   * Removes a node: it leaves the meta group, and then the map by {@link ForgetNode}. Refused while
   * it should vote in another group. Repeating it changes nothing.
   */
  record RemoveNode(String name) implements MembershipCommand {
    public RemoveNode {
      ClusterFields.checkName(name);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.removeNode(this);
    }
  }

  /**
   * Takes a leaving node off the map, when no group has a replica of it any more. Its incarnation
   * is retired for good, and indexes go on counting for its name and at its Raft address, so that
   * no peer id comes back; its name is free again.
   */
  record ForgetNode(String name) implements MembershipCommand {
    public ForgetNode {
      ClusterFields.checkName(name);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.forgetNode(this);
    }
  }

  /**
   * Has all nodes refuse older certificates of a node: their key was stolen, or an earlier node had
   * the name. Repeating it changes nothing.
   *
   * @param name the node's name
   * @param from certificates that begin before this are refused; in seconds since 1970, 0 = none is
   */
  record RevokeCertificates(String name, long from) implements MembershipCommand {
    public RevokeCertificates {
      ClusterFields.checkName(name);
      if (from < 0) {
        throw new IllegalArgumentException("a time after 1970, not " + from);
      }
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.revokeCertificates(this);
    }
  }

  /**
   * Records a node's zone. Repeating it changes nothing.
   *
   * @param zone of the form of a node's name; empty = none
   */
  record SetZone(String name, String zone) implements MembershipCommand {
    public SetZone {
      ClusterFields.checkName(name);
      if (!zone.isEmpty()) {
        ClusterFields.checkName(zone);
      }
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.setZone(this);
    }
  }

  /**
   * Unsafe recovery: the survivors continue as a cluster with a new id. All other nodes are
   * removed, as by {@link ForgetNode}, and every group is placed on its surviving hosts. Repeating
   * it changes nothing.
   *
   * @param formation the survivors; gives the new cluster id, and from level 9 their addresses
   * @param leaders for each group that has a log, the survivor whose log it goes on with
   * @param sharding replaces that of the map, whose log may lack splits; from feature level 6
   */
  record RecoverCluster(
      Formation formation, List<GroupPreference> leaders, Optional<Sharding> sharding)
      implements MembershipCommand {
    public RecoverCluster {
      leaders = List.copyOf(leaders);
    }

    /** Keeps the map's sharding. */
    public RecoverCluster(Formation formation, List<GroupPreference> leaders) {
      this(formation, leaders, Optional.empty());
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.recoverCluster(this);
    }
  }
}
