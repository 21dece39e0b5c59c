package io.raftwood.recovery;

import io.raftwood.cluster.ClusterMap;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Executes a recovery plan, in an order that can be interrupted anywhere and repeated: first every
 * survivor joins the new cluster, where no group has a leader yet; then the meta group resumes,
 * then the others. Replicas are discarded last.
 */
public final class Recovery {
  private final RecoveryPlan plan;
  private final List<Survivor> survivors;
  private final Consumer<String> account;

  /** {@code account} receives a line for each completed step. */
  public Recovery(RecoveryPlan plan, List<Survivor> survivors, Consumer<String> account) {
    this.plan = plan;
    this.survivors = List.copyOf(survivors);
    this.account = account;
  }

  /**
   * Executes all steps.
   *
   * @throws RecoveryRefusedException when a survivor could not do its part
   */
  public void run() {
    survivors.forEach(survivor -> execute(survivor, RecoveryStep.ADOPT));
    List<RecoveryPlan.Choice> inOrder = new ArrayList<>();
    plan.choice(ClusterMap.META_GROUP).ifPresent(inOrder::add);
    plan.groups().stream()
        .filter(choice -> !choice.group().equals(ClusterMap.META_GROUP))
        .forEach(inOrder::add);
    inOrder.forEach(choice -> execute(choice.node(), lead(choice.group())));
    plan.discarded()
        .forEach(replica -> execute(replica.node(), RecoveryStep.discard(replica.group())));
    survivors.forEach(survivor -> execute(survivor, RecoveryStep.FINISH));
  }

  /** Only in a cluster with standbys do all survivors know the step that keeps the log. */
  private RecoveryStep lead(String group) {
    int epoch = plan.sharding().map(sharding -> sharding.slotEpochOf(group)).orElse(0);
    boolean splitsApplied =
        plan.groups().stream().allMatch(choice -> choice.lastIndex() > 0)
            && survivors.stream()
                .map(Survivor::facts)
                .allMatch(
                    facts -> !facts.moments().isEmpty() && facts.ownership(group).epoch() >= epoch);
    return splitsApplied
        ? new RecoveryStep(RecoveryStep.Kind.LEAD_WITH_LOG, group)
        : RecoveryStep.lead(group);
  }

  private void execute(Survivor survivor, RecoveryStep step) {
    account.accept(survivor.facts().node() + ": " + survivor.execute(step, plan));
  }

  private void execute(String node, RecoveryStep step) {
    survivors.stream()
        .filter(survivor -> survivor.facts().node().equals(node))
        .forEach(survivor -> execute(survivor, step));
  }
}
