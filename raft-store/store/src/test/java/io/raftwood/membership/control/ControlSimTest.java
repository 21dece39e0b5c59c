package io.raftwood.membership.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.fixtures.Seeds;
import io.raftwood.level.FeatureLevel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The control loops under faults and a careless operator, in virtual time. {@code -Draftwood.seed}
 * is the first seed, and {@code -Draftwood.sim.seeds} their number.
 */
@Tag("compute")
class ControlSimTest {
  private static final int SEEDS = Integer.getInteger("raftwood.sim.seeds", 60);
  private static final int CONTROL_SEEDS = 300;

  /** {@code repaired} is false if the faults have left no majority. */
  private record Run(Scenario scenario, boolean repaired, Optional<String> failure, String steps) {
    static Run of(Scenario scenario) {
      World world = new World(scenario);
      Operator operator = new Operator(world);
      try {
        new Disorder(world, operator).run();
        Runbook runbook = new Runbook(world, operator);
        boolean repaired = runbook.repair();
        if (repaired && world.standbys) {
          new Switches(world, runbook).run();
        }
        if (repaired && world.healing) {
          new Unattended(world, runbook).run();
        }
        return new Run(scenario, repaired, world.invariants.breach(), world.steps());
      } catch (AssertionError | RuntimeException e) {
        String failure =
            world
                .invariants
                .breach()
                .orElse(
                    e instanceof AssertionError
                        ? e.getMessage()
                        : e + " at " + e.getStackTrace()[0]);
        return new Run(scenario, false, Optional.of(failure), world.steps());
      }
    }

    @Override
    public String toString() {
      return "-Draftwood.seed=%d -Draftwood.sim.seeds=1: %s%n%s"
          .formatted(scenario.seed(), failure.orElse("green"), steps);
    }
  }

  @Test
  void invariantsHoldAndTheRunbookLeadsToAHealthyCluster() {
    int repaired = 0;
    List<Run> failed = new ArrayList<>();
    for (long seed = Seeds.chosen(); seed < Seeds.chosen() + SEEDS; seed++) {
      Run run = Run.of(Scenario.of(seed));
      run.failure().ifPresent(_ -> failed.add(run));
      repaired += run.repaired() ? 1 : 0;
    }
    assertThat(failed).isEmpty();
    assertThat(repaired)
        .as("runs that kept their majorities")
        .isGreaterThanOrEqualTo(SEEDS * 9 / 10);
  }

  @Test
  void theLoopsChangeNothingUntilMetaHasALevelThatIsServed() {
    World world = new World(Scenario.of(1));
    world.knownLevel = FeatureLevel.OLDEST_SERVED - 1;
    assertThat(world.await(Duration.ofMinutes(1), () -> world.map().healing().isOn())).isFalse();

    world.knownLevel = FeatureLevel.OLDEST_SERVED;
    assertThat(world.await(Duration.ofMinutes(1), () -> world.map().healing().isOn())).isTrue();
  }

  @Test
  void aSeedRepeatsItsSteps() {
    for (long seed = 1; seed <= 5; seed++) {
      assertThat(Run.of(Scenario.of(seed)).steps()).isEqualTo(Run.of(Scenario.of(seed)).steps());
    }
  }

  @Test
  void itFindsThatAnEarlySeatMakesMetaDependOnANewNode() {
    assertFound("would depend on a node without data", Scenario.Defect.SEATS_AT_ONCE);
  }

  @Test
  void itFindsThatSeatsWhichStayBlockARemoval() {
    assertFound("dead end: waits for remove --wait", Scenario.Defect.SEATS_STAY);
  }

  @Test
  void itFindsThatACacheWhichIsSwitchedOffBlocksADrain() {
    assertFound("dead end: waits for drain --wait", Scenario.Defect.CACHE_ALWAYS_COUNTS);
  }

  @Test
  void itFindsThatACacheWithLostVotersCannotBeReset() {
    assertFound("dead end: waits for cache reset", Scenario.Defect.NO_LOST_OPTION);
  }

  @Test
  void itFindsAStepThatLosesAQuorum() {
    assertFound("which have no live majority", Scenario.Defect.DROPS_LIVE_VOTER);
  }

  private static void assertFound(String failure, Scenario.Defect defect) {
    assertThat(
            LongStream.rangeClosed(1, CONTROL_SEEDS)
                .mapToObj(seed -> Run.of(new Scenario(seed, Set.of(defect))))
                .anyMatch(run -> run.failure().orElse("").contains(failure)))
        .as("a run that fails with '%s'", failure)
        .isTrue();
  }
}
