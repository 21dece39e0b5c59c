package io.raftwood.memory;

/**
 * The heap size from which the {@link MemoryPlan} derives the budgets. Their sum exceeds it, so the
 * launcher adds a reserve to {@code -Xmx}, which must not enlarge them in turn.
 */
public final class NominalHeap {
  /** Without the launcher's reserve, the maximum heap. */
  public static final long BYTES =
      Math.min(
          Runtime.getRuntime().maxMemory(), Long.getLong("raftwood.nominal-heap", Long.MAX_VALUE));

  private NominalHeap() {}
}
