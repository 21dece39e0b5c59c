package io.raftwood.recovery;

import static io.raftwood.cluster.ClusterFields.ID;
import static io.raftwood.cluster.ClusterFields.NAME;
import static io.raftwood.cluster.ClusterFields.PEER;
import static io.raftwood.cluster.ClusterFields.TEXT;
import static io.raftwood.cluster.ClusterMapCodec.MAP_OR_NONE;
import static io.raftwood.cluster.formation.FormationCodec.FORMATION;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.raft.StoredReplicaState;
import io.raftwood.recovery.RecoveryPlan.Choice;

/** The messages between survivors as bytes ({@code docs/formats.md}). Decoding is total. */
public final class RecoveryMessages {
  private static final int FORMAT = 1;

  private static final Layout<StoredReplicaState> REMAINS =
      f ->
          new StoredReplicaState(
              f.text(StoredReplicaState::group),
              f.counter(StoredReplicaState::lastTerm),
              f.counter(StoredReplicaState::lastIndex),
              f.list(StoredReplicaState::voters, PEER),
              f.list(StoredReplicaState::formerVoters, PEER));

  private static final Layout<SurvivorState> FACTS =
      Layout.inFormat(
          FORMAT,
          f ->
              new SurvivorState(
                  f.field(SurvivorState::node, NAME),
                  f.field(SurvivorState::incarnation, ID),
                  f.field(SurvivorState::peer, PEER),
                  f.field(SurvivorState::formation, FORMATION),
                  f.field(SurvivorState::map, MAP_OR_NONE),
                  f.list(SurvivorState::replicas, REMAINS)));

  private static final Layout<Choice> CHOICE =
      f ->
          new Choice(
              f.text(Choice::group),
              f.text(Choice::node),
              f.counter(Choice::lastTerm),
              f.counter(Choice::lastIndex),
              f.list(Choice::dropped, TEXT),
              f.list(Choice::others, TEXT));

  private static final Layout<RecoveryPlan> RECOVERY_PLAN =
      f ->
          new RecoveryPlan(
              f.field(RecoveryPlan::formerClusterId, ID),
              f.field(RecoveryPlan::formation, FORMATION),
              f.list(RecoveryPlan::lost, TEXT),
              f.list(RecoveryPlan::groups, CHOICE));

  private static final Layout<RecoveryStep> STEP =
      f ->
          new RecoveryStep(
              RecoveryStep.Kind.of(f.u8(step -> step.kind().tag())), f.text(RecoveryStep::group));

  private static final Layout<Order> ORDER =
      Layout.inFormat(
          FORMAT, f -> new Order(f.field(Order::step, STEP), f.field(Order::plan, RECOVERY_PLAN)));

  /** A step and the plan that it belongs to. */
  public record Order(RecoveryStep step, RecoveryPlan plan) {}

  private RecoveryMessages() {}

  /** The question for facts. */
  public static Bytes question() {
    return Bytes.of(FORMAT);
  }

  public static Bytes encode(SurvivorState facts) {
    return FACTS.encode(facts);
  }

  public static SurvivorState decodeFacts(Bytes bytes) {
    return FACTS.decode(bytes);
  }

  public static Bytes encode(RecoveryStep step, RecoveryPlan plan) {
    return ORDER.encode(new Order(step, plan));
  }

  public static Order decodeStep(Bytes bytes) {
    return ORDER.decode(bytes);
  }
}
