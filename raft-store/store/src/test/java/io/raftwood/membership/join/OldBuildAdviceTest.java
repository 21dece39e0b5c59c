package io.raftwood.membership.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.ClusterMapCodec;
import io.raftwood.cluster.RuleChange;
import io.raftwood.cluster.Sharding;
import io.raftwood.cluster.formation.Formation;
import io.raftwood.cluster.formation.FormationPlan;
import io.raftwood.cluster.formation.InitialPlacement;
import io.raftwood.fixtures.Formations;
import io.raftwood.raft.SlotRule;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class OldBuildAdviceTest {
  private static final Formation FORMATION = Formations.of(2, 1);
  private static final FormationPlan PLAN = FORMATION.plan();
  private static final NodeIdentity MEMBER =
      NodeIdentity.fresh("n1", FORMATION.members().get(0).incarnation(), 1)
          .prepared(FORMATION)
          .formed(FORMATION, 0);
  private static final NodeIdentity NEWCOMER =
      NodeIdentity.fresh("n2", Formations.incarnation(7), 1);

  private final Set<String> tooOld = new HashSet<>();
  private final OldBuildAdvice service =
      new OldBuildAdvice(
          request ->
              CompletableFuture.completedFuture(
                  HelloCodec.encode(
                      new HelloResponse(MEMBER, true, PLAN, Optional.empty(), Map.of()))),
          tooOld::contains);

  @Test
  void aNewcomerThatIsTooOldEndsWithTheAdvice() {
    tooOld.add("n2");
    HelloResponse reply = reply(NEWCOMER);
    assertThat(OldBuildAdvice.given(reply)).isTrue();
    JoinStep step =
        JoinRules.next(
            new JoinState(NEWCOMER, PLAN, Set.of("n1"), Map.of("n1", reply), Map.of(), false));
    assertThat(step).isInstanceOf(JoinStep.Refuse.class);
    assertThat(((JoinStep.Refuse) step).outcome().message())
        .contains("this-cluster-needs-a-newer-build");
  }

  @Test
  void allOthersAreAnsweredAsEver() {
    assertThat(reply(NEWCOMER).identity()).isEqualTo(MEMBER);
    tooOld.add("n1");
    assertThat(reply(MEMBER).identity()).as("a member").isEqualTo(MEMBER);
  }

  @Test
  void aNewcomerGetsAMapThatEveryBuildDecodes() {
    ClusterMap map =
        InitialPlacement.of(FORMATION)
            .with(Sharding.INITIAL.withRule(SlotRule.HASH_TAGS, RuleChange.Stage.IDLE, ""));
    assertThat(ClusterMapCodec.encode(HelloService.shownTo(NEWCOMER, map)).at(0)).isOne();
    assertThat(HelloService.shownTo(MEMBER, map)).isEqualTo(map);
    assertThat(HelloService.shownTo(NodeIdentity.fresh("n1", MEMBER.incarnation(), 1), map))
        .isEqualTo(map);
  }

  private HelloResponse reply(NodeIdentity asking) {
    Bytes request = HelloCodec.encode(new HelloRequest(asking, PLAN));
    return HelloCodec.decodeReply(service.serve(request).join());
  }
}
