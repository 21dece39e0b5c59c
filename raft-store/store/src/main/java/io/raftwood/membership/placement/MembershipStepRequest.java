package io.raftwood.membership.placement;

import static io.raftwood.cluster.ClusterFields.ID;
import static io.raftwood.cluster.ClusterFields.PEER;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.bytes.Variants;
import io.raftwood.membership.placement.MembershipStep.AddLearner;
import io.raftwood.membership.placement.MembershipStep.ChangeVoters;
import io.raftwood.membership.placement.MembershipStep.RemoveLearner;
import io.raftwood.membership.placement.MembershipStep.TransferLeadership;

/**
 * A request to a group's leader to execute a membership step.
 *
 * @param clusterId the cluster it is meant for
 * @param group the group's name
 * @param expected the configuration that the step was decided from; it is refused in any other
 * @param step what to do
 */
public record MembershipStepRequest(
    String clusterId, String group, GroupPlacement expected, MembershipStep step) {
  private static final Layout<GroupPlacement> PLACEMENT =
      f ->
          new GroupPlacement(
              f.list(GroupPlacement::voters, PEER), f.list(GroupPlacement::learners, PEER));

  private static final Layout<MembershipStep> STEP =
      Variants.of(MembershipStep.class)
          .add(1, AddLearner.class, f -> new AddLearner(f.field(AddLearner::peer, PEER)))
          .add(2, RemoveLearner.class, f -> new RemoveLearner(f.field(RemoveLearner::peer, PEER)))
          .add(3, ChangeVoters.class, f -> new ChangeVoters(f.list(ChangeVoters::voters, PEER)))
          .add(
              4,
              TransferLeadership.class,
              f -> new TransferLeadership(f.field(TransferLeadership::peer, PEER)))
          .exhaustive();

  private static final Layout<MembershipStepRequest> LAYOUT =
      Layout.inFormat(
          1,
          f ->
              new MembershipStepRequest(
                  f.field(MembershipStepRequest::clusterId, ID),
                  f.text(MembershipStepRequest::group),
                  f.field(MembershipStepRequest::expected, PLACEMENT),
                  f.field(MembershipStepRequest::step, STEP)));

  public Bytes encode() {
    return LAYOUT.encode(this);
  }

  public static MembershipStepRequest decode(Bytes bytes) {
    return LAYOUT.decode(bytes);
  }
}
