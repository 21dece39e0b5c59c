package io.raftwood.memory;

import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;

/**
 * Every budget on a node's heap, and their sum. Where a setting sizes a budget, this is its
 * default. {@code docs/internals/resources.md} says what each one holds.
 *
 * <p>The limits of a single request are not here: they decide outcomes, so they must not depend on
 * the heap.
 */
public enum MemoryPlan {
  CLIENT_MEMORY(Scope.NODE, heap -> heap / 8 * 3),
  BYTES_IN_FLIGHT(Scope.CLIENTS, 128),
  /** One command of the largest value, or many smaller ones. */
  LARGE_COMMANDS(Scope.CLIENTS, 32),
  WATCH_EVENTS(Scope.CLIENTS, 128),
  /** About 100,000. */
  SUBSCRIPTIONS(Scope.CLIENTS, 48),
  MESSAGE_BACKLOG(Scope.CLIENTS, 64),
  TRACKED_KEYS(Scope.CLIENTS, heap -> heap / 16),
  EVICTION(Scope.CLIENTS, heap -> heap / 64),
  WORKING_POOL(Scope.NODE, heap -> heap / 16),
  WORKING_SLOTS(Scope.NODE, heap -> slots(heap) * MemoryPlan.SLOT_BYTES),
  PROPOSALS(Scope.NODE, 100),
  LOG_ENTRIES(Scope.NODE, heap -> heap / 8),
  ROW_CACHE(Scope.NODE, 46),
  RANGE_CACHE(Scope.NODE, 6),
  UNWRITTEN_ROWS(Scope.NODE, 48),
  APPLY_WINDOWS(Scope.NODE, 3),
  SCRIPT_TEXTS(Scope.NODE, 1),
  COMPILED_SCRIPTS(Scope.NODE, 16),
  TREE_CACHE(Scope.NODE, 64),
  WATCH_BUFFER(Scope.NODE, 32),
  /** One setting sizes both buffers. */
  MIRRORED_BUFFER(Scope.NODE, WATCH_BUFFER::bytes),
  EVENT_BUFFER(Scope.NODE, 16),
  /** With the smallest buffer, enough for the events of any commit. */
  UNREAD_EVENTS(Scope.NODE, 32),
  WATCHED_NAMES(Scope.NODE, 16),
  PIPELINED_COMMANDS(Scope.NODE, 16),
  PIPELINED_REPLIES(Scope.NODE, 64),
  OFFLOADED_REPLIES(Scope.NODE, 32),
  MONITOR_LINES(Scope.NODE, 8),
  BLOCKED_CALLS(Scope.NODE, 64),
  /** Two copies of the largest value. */
  COMPARED_VALUES(Scope.NODE, 64),
  /** Two of the largest values with their framing. */
  RECEIVED_RESPONSES(Scope.NODE, 65),
  /** Likewise: one is sent while the next is read. */
  SENT_RESPONSES(Scope.PEER, 65);

  /**
   * The {@link #total} is at most this many times the {@link #maxHeap}. Each budget must admit its
   * largest request, but few are full at once.
   */
  static final double OVERCOMMITMENT = 1.7;

  private static final long MIB = 1 << 20;

  /** What the heaviest script or transaction takes, with the garbage collector's rounding. */
  private static final long SLOT_BYTES = 320 * MIB;

  /**
   * The smallest heap, without the buffers of changes and events: a slot for the largest entry, and
   * room for the caches.
   */
  public static final long BASE_HEAP_BYTES = SLOT_BYTES + 96 * MIB;

  private final Scope scope;

  @SuppressWarnings("ImmutableEnumChecker") // A pure function.
  private final LongUnaryOperator ofHeap;

  /** What has one such budget. */
  private enum Scope {
    NODE,
    PEER,
    /** A limit within the client memory. */
    CLIENTS
  }

  MemoryPlan(Scope scope, int mib) {
    this(scope, heap -> mib * MIB);
  }

  MemoryPlan(Scope scope, LongUnaryOperator ofHeap) {
    this.scope = scope;
    this.ofHeap = ofHeap;
  }

  /** This budget in this process. */
  public long bytes() {
    return bytes(NominalHeap.BYTES);
  }

  /** This budget with a nominal heap of {@code heap} bytes. */
  public long bytes(long heap) {
    return ofHeap.applyAsLong(heap);
  }

  /** How often this budget counts in the default cluster of three nodes. */
  int count() {
    return switch (scope) {
      case CLIENTS -> 0;
      case NODE -> 1;
      case PEER -> 2;
    };
  }

  /** The sum of the budgets of a node in the default cluster. */
  static long total(long heap) {
    return Stream.of(values()).mapToLong(budget -> budget.count() * budget.bytes(heap)).sum();
  }

  /** The nominal heap and the reserve that the launcher adds. */
  public static long maxHeap(long heap) {
    return heap + Math.max(384 * MIB, heap / 5);
  }

  /** The caches and buffers that any steady load fills. */
  static long resident(long heap) {
    return Stream.of(
            ROW_CACHE,
            RANGE_CACHE,
            UNWRITTEN_ROWS,
            APPLY_WINDOWS,
            SCRIPT_TEXTS,
            WATCH_BUFFER,
            EVENT_BUFFER)
        .mapToLong(budget -> budget.bytes(heap))
        .sum();
  }

  /** As many slots of working memory as fit into the nominal heap, but at least one. */
  static int slots(long heap) {
    long left = heap - CLIENT_MEMORY.bytes(heap) - WORKING_POOL.bytes(heap) - resident(heap);
    return (int) Math.max(1, left / SLOT_BYTES);
  }
}
