package io.raftwood.membership.growth;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.command.ClusterCommand;
import io.raftwood.cluster.growth.GrowthStep;
import io.raftwood.membership.meta.ClusterDirectory;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes the steps towards the growth goal. Runs on every node and acts only while this node
 * leads the meta group. {@link #tick} about every 500 ms.
 */
public final class GrowthExecutor {
  /** Operators know it by this name. */
  private static final Logger LOG =
      LoggerFactory.getLogger("io.raftwood.membership.placement.GrowthExecutor");

  private final BooleanSupplier leadsMeta;
  private final ClusterDirectory directory;
  private final Surveyor surveyor;
  private final Consumer<ClusterCommand> propose;
  private final AtomicBoolean surveying = new AtomicBoolean();
  private volatile Optional<GrowthStep> last = Optional.empty();

  /** {@code propose} does not block and may fail silently. */
  public GrowthExecutor(
      BooleanSupplier leadsMeta,
      ClusterDirectory directory,
      Surveyor surveyor,
      Consumer<ClusterCommand> propose) {
    this.leadsMeta = leadsMeta;
    this.directory = directory;
    this.surveyor = surveyor;
    this.propose = propose;
  }

  /** Proposes the step that is due. */
  public void tick() {
    Optional<ClusterMap> map = directory.map().filter(known -> known.sharding().isGrowing());
    if (map.isEmpty() || !leadsMeta.getAsBoolean()) {
      last = Optional.empty();
    } else if (surveying.compareAndSet(false, true)) {
      var unused =
          surveyor
              .survey(map.get())
              .thenAccept(survey -> GrowthStep.next(survey).ifPresent(this::take))
              .whenComplete((done, failure) -> {
                surveying.set(false);
                if (failure != null) {
                  LOG.warn("growth: no step: {}", failure.toString());
                }
              });
    }
  }

  /** Whether this node leads the meta group, and growth may need an operator. */
  public boolean isBlocked() {
    return last.filter(GrowthStep::blocked).isPresent();
  }

  private void take(GrowthStep step) {
    // The figures in the text of an obstacle change all the time.
    if (!last.equals(Optional.of(step)) && !(step.blocked() && isBlocked())) {
      LOG.info("growth: {}", step.text());
    }
    last = Optional.of(step);
    step.command().ifPresent(propose);
  }
}
