package io.raftwood.bench.compare;

import static io.raftwood.bench.servers.ComparedWorkload.GET_PLAIN;
import static io.raftwood.bench.servers.ComparedWorkload.PUT;
import static io.raftwood.bench.servers.ComparedWorkload.PUT_RANGE;
import static io.raftwood.bench.servers.ComparedWorkload.RANGE_PLAIN;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.servers.ComparedWorkload;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Ratios from costs that are made up. */
class CpuRatiosTest {
  private final Map<CompareRun.Cell, List<Double>> micros = new LinkedHashMap<>();

  private void measured(ComparedWorkload workload, String peer, Double... rounds) {
    micros.put(new CompareRun.Cell(workload, peer, 64), List.of(rounds));
  }

  @Test
  void aServerIsComparedWithTheFirstOneWithinEachRound() {
    measured(PUT, "one", 10.0, 20.0, 40.0);
    measured(PUT, "two", 30.0, 30.0, 80.0);
    measured(GET_PLAIN, "two", 1.0, 1.0, 1.0);

    assertThat(new CpuRatios(micros).notes(false))
        .containsExactly("put, 64 connections: two takes 2.00 (1.50..3.00) times the CPU of one");
  }

  @Test
  void theMedianOfAnEvenNumberOfRoundsLiesBetweenTheTwoInTheMiddle() {
    measured(PUT, "one", 10.0, 10.0, 10.0, 10.0);
    measured(PUT, "two", 90.0, 10.0, 30.0, 20.0);

    assertThat(new CpuRatios(micros).notes(false))
        .containsExactly("put, 64 connections: two takes 2.50 (1.00..9.00) times the CPU of one");
  }

  @Test
  void whatAMixCostsBeyondItsPagesIsLaidOnItsPuts() {
    measured(PUT, "one", 50.0);
    measured(RANGE_PLAIN, "one", 200.0);
    measured(PUT_RANGE, "one", 74.0);

    assertThat(new CpuRatios(micros).notes(true))
        .containsExactly(
            "put-range, 64 connections: a put of one takes 1.20 (1.20..1.20) times the CPU of a"
                + " put alone");
    assertThat(new CpuRatios(micros).notes(false)).as("measured at other times").isEmpty();
  }

  @Test
  void aMixWithoutItsPartsHasNoRatio() {
    measured(PUT, "one", 50.0);
    measured(PUT_RANGE, "one", 74.0);

    assertThat(new CpuRatios(micros).notes(true)).isEmpty();
  }
}
