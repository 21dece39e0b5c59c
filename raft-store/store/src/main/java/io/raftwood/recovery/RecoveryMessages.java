package io.raftwood.recovery;

import static io.raftwood.cluster.ClusterFields.ADDRESS;
import static io.raftwood.cluster.ClusterFields.ID;
import static io.raftwood.cluster.ClusterFields.NAME;
import static io.raftwood.cluster.ClusterFields.PEER;
import static io.raftwood.cluster.ClusterFields.TEXT;
import static io.raftwood.cluster.ClusterMapCodec.MAP_OR_NONE;
import static io.raftwood.cluster.formation.FormationCodec.FORMATION;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Fields;
import io.raftwood.bytes.Layout;
import io.raftwood.bytes.Variants;
import io.raftwood.cluster.Sharding;
import io.raftwood.raft.StoredReplicaState;
import io.raftwood.raft.entry.EntryCodec;
import io.raftwood.recovery.RecoveryPlan.Choice;
import io.raftwood.slot.Ownership;
import java.util.List;
import java.util.Optional;

/** The messages between survivors as bytes ({@code docs/internals/formats}). Decoding is total. */
public final class RecoveryMessages {
  /** Of the question. Only 1.3.0 sends facts in it, or an order in another than the last format. */
  private static final int FORMAT = 1;

  private static final int EXTENDED_FORMAT = 2;
  private static final int MOVED_FORMAT = 3;
  private static final int STANDBY_FORMAT = 4;

  private static final Layout<StoredReplicaState> REMAINS =
      f ->
          new StoredReplicaState(
              f.text(StoredReplicaState::group),
              f.counter(StoredReplicaState::lastTerm),
              f.counter(StoredReplicaState::lastIndex),
              f.list(StoredReplicaState::voters, PEER),
              f.list(StoredReplicaState::formerVoters, PEER));

  private static final Layout<SurvivorState.Slots> SLOTS =
      f ->
          new SurvivorState.Slots(
              f.text(SurvivorState.Slots::group),
              f.field(SurvivorState.Slots::ownership, Ownership.LAYOUT));
  private static final Layout<SurvivorState.Moment> MOMENT =
      f ->
          new SurvivorState.Moment(
              f.text(SurvivorState.Moment::group),
              f.varint(SurvivorState.Moment::millis, 0, EntryCodec.STAMP_MILLIS_MAX));
  private static final Layout<SurvivorState> FACTS =
      Variants.of(SurvivorState.class)
          .add(
              STANDBY_FORMAT,
              SurvivorState.class,
              facts -> !facts.moments().isEmpty(),
              f -> facts(f, STANDBY_FORMAT))
          .add(
              MOVED_FORMAT,
              SurvivorState.class,
              facts -> facts.http().isPresent(),
              f -> facts(f, MOVED_FORMAT))
          .add(FORMAT, SurvivorState.class, facts -> false, f -> facts(f, FORMAT))
          .add(EXTENDED_FORMAT, SurvivorState.class, f -> facts(f, EXTENDED_FORMAT));

  private static final Layout<Choice> CHOICE =
      f ->
          new Choice(
              f.text(Choice::group),
              f.text(Choice::node),
              f.counter(Choice::lastTerm),
              f.counter(Choice::lastIndex),
              f.list(Choice::dropped, TEXT),
              f.list(Choice::others, TEXT));

  private static final Layout<RecoveryPlan.Replica> REPLICA =
      f ->
          new RecoveryPlan.Replica(
              f.text(RecoveryPlan.Replica::group), f.text(RecoveryPlan.Replica::node));

  private static final Layout<RecoveryStep> STEP =
      f ->
          new RecoveryStep(
              RecoveryStep.Kind.of(f.u8(step -> step.kind().tag())), f.text(RecoveryStep::group));

  private static final Layout<Order> ORDER =
      Variants.of(Order.class)
          .add(FORMAT, Order.class, order -> false, f -> order(f, FORMAT))
          .add(EXTENDED_FORMAT, Order.class, order -> false, f -> order(f, EXTENDED_FORMAT))
          .add(MOVED_FORMAT, Order.class, f -> order(f, MOVED_FORMAT));

  /** A step and the plan that it belongs to. */
  public record Order(RecoveryStep step, RecoveryPlan plan) {}

  private RecoveryMessages() {}

  /** The request for a survivor's state. */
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

  private static SurvivorState facts(Fields<SurvivorState> f, int format) {
    return new SurvivorState(
        f.field(SurvivorState::node, NAME),
        f.field(SurvivorState::incarnation, ID),
        f.field(SurvivorState::peer, PEER),
        f.field(SurvivorState::formation, FORMATION),
        f.field(SurvivorState::map, MAP_OR_NONE),
        f.list(SurvivorState::replicas, REMAINS),
        format > FORMAT ? f.list(SurvivorState::slots, SLOTS) : List.of(),
        switch (format) {
          case MOVED_FORMAT -> Optional.of(f.field(facts -> facts.http().orElseThrow(), ADDRESS));
          case STANDBY_FORMAT -> f.optional(SurvivorState::http, ADDRESS);
          default -> Optional.empty();
        },
        format == STANDBY_FORMAT ? f.list(SurvivorState::moments, MOMENT) : List.of());
  }

  private static Order order(Fields<Order> f, int format) {
    return new Order(f.field(Order::step, STEP), f.field(Order::plan, plan -> plan(plan, format)));
  }

  private static RecoveryPlan plan(Fields<RecoveryPlan> f, int format) {
    boolean extended = format > FORMAT;
    return new RecoveryPlan(
        f.field(RecoveryPlan::formerClusterId, ID),
        f.field(RecoveryPlan::formation, FORMATION),
        f.list(RecoveryPlan::lost, TEXT),
        f.list(RecoveryPlan::groups, CHOICE),
        extended ? f.list(RecoveryPlan::intact, TEXT) : List.of(),
        extended ? f.list(RecoveryPlan::discarded, REPLICA) : List.of(),
        extended ? f.optional(RecoveryPlan::sharding, Sharding.LAYOUT) : Optional.empty(),
        format == MOVED_FORMAT ? f.list(RecoveryPlan::moved, TEXT) : List.of());
  }
}
