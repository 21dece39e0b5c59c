package io.raftwood.kv.compare;

import io.raftwood.kv.KvGroups;
import io.raftwood.kv.RecordId;
import io.raftwood.memory.ByteBudget;
import io.raftwood.memory.MemoryPlan;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.GroupUnavailableException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The {@link CompareStore} that reads replicas through {@link KvGroups}. */
public final class ReplicatedCompareStore implements CompareStore {
  private final KvGroups groups;
  private final DivergenceListener listener;

  /** The stores of all databases share it. */
  private static final ByteBudget COPIES = new ByteBudget(MemoryPlan.COMPARED_VALUES.bytes());

  public ReplicatedCompareStore(KvGroups groups, DivergenceListener listener) {
    this.groups = groups;
    this.listener = listener;
  }

  @Override
  public CompletableFuture<Comparison> compare(RecordId id, RequestOptions options) {
    return groups.replanning(options, planned -> compareOnce(id, planned));
  }

  private CompletableFuture<Comparison> compareOnce(RecordId id, RequestOptions options) {
    Optional<KvGroups.Group> owner = groups.groupOf(id);
    if (owner.isEmpty()) {
      return CompletableFuture.failedFuture(
          new GroupUnavailableException("this node does not know the cluster map yet"));
    }
    CopyMemory memory = new CopyMemory(COPIES);
    return new ComparisonRun(groups, owner.get(), id, options, memory)
        .run()
        .whenComplete((found, failure) -> memory.release())
        .thenApply(found -> told(owner.get().name(), id, found));
  }

  private Comparison told(String group, RecordId id, ComparisonRun.Finding finding) {
    if (finding.comparison() instanceof Comparison.Diverged) {
      listener.diverged(id, (Comparison.Diverged) finding.comparison());
    } else if (finding.settled()) {
      listener.agreed(group, id);
    }
    return finding.comparison();
  }
}
