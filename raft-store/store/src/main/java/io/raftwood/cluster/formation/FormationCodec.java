package io.raftwood.cluster.formation;

import static io.raftwood.cluster.ClusterFields.ADDRESS;
import static io.raftwood.cluster.ClusterFields.ID;
import static io.raftwood.cluster.ClusterFields.NAME;

import io.raftwood.bytes.Layout;
import io.raftwood.cluster.formation.Formation.Member;
import io.raftwood.cluster.formation.FormationPlan.Node;

/** Formations and plans as fields of larger formats. */
public final class FormationCodec {
  private static final Layout<Member> MEMBER =
      f ->
          new Member(
              f.field(Member::name, NAME),
              f.field(Member::http, ADDRESS),
              f.field(Member::raft, ADDRESS),
              f.field(Member::incarnation, ID));

  private static final Layout<Node> NODE =
      f ->
          new Node(
              f.field(Node::name, NAME),
              f.field(Node::http, ADDRESS),
              f.field(Node::raft, ADDRESS));

  public static final Layout<Formation> FORMATION =
      f ->
          new Formation(
              f.count(Formation::dataGroups, 0, InitialPlacement.SLOTS),
              f.list(Formation::members, MEMBER));

  public static final Layout<FormationPlan> PLAN =
      f ->
          new FormationPlan(
              f.count(FormationPlan::dataGroups, 0, InitialPlacement.SLOTS),
              f.list(FormationPlan::nodes, NODE));

  private FormationCodec() {}
}
