package io.raftwood.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.fixtures.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The budgets against the heap, and against the manual. */
class MemoryPlanTest {
  private static final long MIB = 1 << 20;
  private static final Path PAGE = Checkout.path("docs/operations/sizing.md");
  private static final Path BUDGETS = Checkout.path("docs/internals/resources.md");
  private static final long SMALLEST_HEAP =
      MemoryPlan.BASE_HEAP_BYTES
          + MemoryPlan.WATCH_BUFFER.bytes()
          + MemoryPlan.EVENT_BUFFER.bytes();
  private static final long[] HEAPS =
      LongStream.rangeClosed(SMALLEST_HEAP / MIB, 32 << 10).map(mib -> mib * MIB).toArray();

  @Test
  void theBudgetsExceedNoHeapByMoreThanTheOvercommitment() {
    double worst =
        LongStream.of(HEAPS)
            .mapToDouble(heap -> (double) MemoryPlan.total(heap) / MemoryPlan.maxHeap(heap))
            .max()
            .orElseThrow();
    assertThat(worst).isBetween(MemoryPlan.OVERCOMMITMENT - 0.1, MemoryPlan.OVERCOMMITMENT);
  }

  @Test
  void whatHeavyWritesFillTogetherIsNotOvercommitted() {
    for (long heap : HEAPS) {
      long filled =
          MemoryPlan.resident(heap)
              + MemoryPlan.CLIENT_MEMORY.bytes(heap)
              + MemoryPlan.WORKING_POOL.bytes(heap)
              + MemoryPlan.WORKING_SLOTS.bytes(heap)
              + MemoryPlan.PROPOSALS.bytes(heap)
              + MemoryPlan.LOG_ENTRIES.bytes(heap);
      assertThat(filled).as("with %d MiB", heap / MIB).isLessThan(MemoryPlan.maxHeap(heap));
    }
  }

  @Test
  void theManualHasTheSameTable() throws IOException {
    List<String> rows = new ArrayList<>();
    for (MemoryPlan budget : MemoryPlan.values()) {
      String cell =
          switch (budget.count()) {
            case 0 -> "(%s)";
            case 1 -> "%s";
            default -> budget.count() + " × %s";
          };
      rows.add(row(budget.name().toLowerCase(Locale.ROOT).replace('_', ' '), cell, budget::bytes));
    }
    rows.add(row("**total**", "%s", MemoryPlan::total));
    rows.add(row("**heap and reserve**", "%s", MemoryPlan::maxHeap));

    assertThat(
            Files.readAllLines(BUDGETS).stream()
                .dropWhile(line -> !line.startsWith("| budget | `512m` | `2g` |"))
                .skip(2)
                .takeWhile(line -> !line.isEmpty())
                .map(line -> line.replaceFirst("[^|]*\\|$", "")))
        .containsExactlyElementsOf(rows);
  }

  @Test
  void theManualStatesTheOvercommitmentAndTheSmallestHeap() throws IOException {
    assertThat(Files.readString(PAGE).replace('\n', ' '))
        .contains(
            "at most " + MemoryPlan.OVERCOMMITMENT + " times",
            "needs " + MemoryPlan.BASE_HEAP_BYTES / MIB + " MiB plus",
            "that is `" + SMALLEST_HEAP / MIB + "m`");
  }

  private static String row(String name, String cell, LongUnaryOperator ofHeap) {
    return "| %s | %s | %s |"
        .formatted(
            name,
            cell.formatted(ofHeap.applyAsLong(512 * MIB) / MIB),
            cell.formatted(ofHeap.applyAsLong(2048 * MIB) / MIB));
  }
}
