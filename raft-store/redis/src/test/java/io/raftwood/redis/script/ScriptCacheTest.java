package io.raftwood.redis.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.lua.Chunk;
import io.raftwood.memory.MemoryPlan;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class ScriptCacheTest {
  private static final long BUDGET = MemoryPlan.COMPILED_SCRIPTS.bytes();

  private final ScriptCache cache = new ScriptCache();
  private int compiled;

  /**
   * A text whose compiled form counts as about {@code bytes}. It takes far less, so no GC clears
   * it.
   */
  private Supplier<Bytes> text(long bytes) {
    return () -> {
      compiled++;
      int pairs = (int) (bytes / 2 / (Chunk.TOKEN_HEAP_BYTES + 1));
      String term = "(".repeat(50) + "1" + ")".repeat(50);
      return Bytes.utf8("#!lua\n" + ("do local a=" + term + " end ").repeat(pairs / 50));
    };
  }

  private void callLibraries(int count, long bytes) {
    for (int i = 0; i < count; i++) {
      cache.compileLibrary(Bytes.of(i), text(bytes));
    }
  }

  private void callScripts(int count, long bytes) {
    for (int i = 0; i < count; i++) {
      cache.compile(Bytes.of(i), text(bytes));
    }
  }

  @Test
  void librariesBeyondTheBudgetAreCompiledOnce() {
    callLibraries(20, BUDGET / 10);
    callLibraries(20, BUDGET / 10);

    assertThat(compiled).isEqualTo(20);
    assertThat(cache.bytes()).isGreaterThan(2 * BUDGET);
  }

  @Test
  void aLibraryThatExceedsTheBudgetAloneIsCompiledOnce() {
    callLibraries(1, BUDGET);
    callLibraries(1, BUDGET);

    assertThat(compiled).isEqualTo(1);
    assertThat(cache.bytes()).isGreaterThan(BUDGET);
  }

  @Test
  void scriptsBeyondTheBudgetAreCompiledTwice() {
    for (int round = 0; round < 3; round++) {
      callScripts(20, BUDGET / 10);
    }

    assertThat(compiled).isEqualTo(2 * 20);
  }

  @Test
  void scriptsThatRunOnceStayWithinTheBudget() {
    callScripts(20, BUDGET / 10);

    assertThat(cache.bytes()).isBetween(BUDGET / 2, BUDGET);
  }
}
