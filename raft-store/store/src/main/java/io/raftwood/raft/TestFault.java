package io.raftwood.raft;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Injected defects, by which the fault suite proves that it would detect them. Never a setting:
 * they are active only in a JVM that was started with {@code
 * -Draftwood.test-faults=stale-reads,apply-twice}; whoever runs a node must say so loudly.
 */
public enum TestFault {
  /** Every replica serves every read from its applied state, however stale. */
  STALE_READS,
  /** Listings and statistics read a node's replicas without waiting for them to catch up. */
  STALE_LISTINGS,
  /** The reads of a pipeline go to their groups independently, each with a random delay. */
  READS_UNORDERED,
  /** A command that is repeated under its idempotency key is applied again. */
  APPLY_TWICE,
  /** The Raft log is written but not synced. */
  LOG_FSYNC_OFF,
  /** State machines get this node's wall clock instead of replicated time. */
  WALL_CLOCK,
  /** The applied index is not written with the data, but less often, as if it lay elsewhere. */
  APPLIED_INDEX_APART,
  /** Messages between nodes have no checksum. */
  MESSAGES_UNCHECKED,
  /**
   * While voters change, a read is confirmed by a majority of the new ones alone, and a leader that
   * has lost the others resigns late.
   */
  READS_BY_NEW_VOTERS,
  /** A follower refuses entries while those that it has not applied take much memory. */
  UNAPPLIED_LOG_BOUNDED,
  /** A learner that was restarted and then made a voter never stands for election. */
  PROMOTED_LEARNER_PASSIVE,
  /** Heartbeats wait behind large values. */
  HEARTBEATS_QUEUED,
  /** Now and then a change is not delivered to watchers. */
  DROP_CHANGE,
  /** Now and then a write of a script is skipped, on all replicas alike. */
  DROP_SCRIPT_WRITE,
  /** Now and then a push to a list is acknowledged and skipped, on all replicas alike. */
  DROP_ELEMENT,
  /** Now and then a published message is not delivered. */
  DROP_MESSAGE,
  /** Now and then a change does not invalidate the caches of clients. */
  DROP_INVALIDATION,
  /** Now and then an entry that a consumer group delivers does not become pending. */
  DROP_PENDING,
  /** A group serves requests whatever slot epoch they were routed by. */
  NO_SLOT_EPOCH,
  /** The seed of a new group is taken after its parent has given up the slots. */
  LATE_SEED,
  /** Watchers are told of the records that a group trims after a split. */
  TRIM_REPORTS,
  /** A split lingers at each step, so that faults can strike between any two. */
  SLOW_SPLITS,
  /** The same for a change of the slot rule. */
  SLOW_PINS,
  /** The caches hold next to nothing, and memtables are flushed every other commit. */
  TINY_CACHES,
  /** Every other flush uses range tombstones, however few its rows. */
  RANGE_FLUSHES,
  /** An eviction removes the objects of the same names in the database before, too. */
  EVICT_NEIGHBOUR,
  /** A leader whose disk has stalled does not give way. */
  STALLED_LEADER_STAYS,
  /** A pin changes although stored keys would belong to another group. */
  PIN_UNCHECKED,
  /**
   * A command that holds the text {@code planted-exception} throws once it has made its changes.
   */
  APPLY_THROWS;

  /** The system property that names them, with commas. */
  public static final String PROPERTY = "raftwood.test-faults";

  private static final int READ_DELAY_MILLIS_MAX = 300;

  private static volatile Set<TestFault> present = parse(System.getProperty(PROPERTY, ""));

  public boolean active() {
    return present.contains(this);
  }

  /** The time that state machines get when replicated time is {@code clockMillis}. */
  public static long machineTime(long clockMillis) {
    return WALL_CLOCK.active() ? System.currentTimeMillis() : clockMillis;
  }

  /** Called after {@code command} was applied; throws for {@link #APPLY_THROWS}. */
  public static void afterApply(Command command) {
    if (APPLY_THROWS.active() && command.payload().toUtf8().contains("planted-exception")) {
      throw new IllegalStateException("planted by " + PROPERTY);
    }
  }

  /** Runs {@code send}; for {@link #READS_UNORDERED} so late that writes can come between. */
  public static void sendQueries(Runnable send) {
    if (READS_UNORDERED.active()) {
      CompletableFuture.delayedExecutor(
              ThreadLocalRandom.current().nextInt(READ_DELAY_MILLIS_MAX), TimeUnit.MILLISECONDS)
          .execute(send);
    } else {
      send.run();
    }
  }

  /** For in-process tests: replaces the active faults. */
  static void have(Set<TestFault> faults) {
    present = Set.copyOf(faults);
  }

  /** The names of all defects that this process has; empty = none, as it should be. */
  public static String activeNames() {
    return present.stream().map(TestFault::token).collect(Collectors.joining(","));
  }

  /**
   * Parses a value of {@link #PROPERTY}.
   *
   * @throws IllegalArgumentException when a name is unknown: a control that is not active would be
   *     taken for one that nobody noticed
   */
  static Set<TestFault> parse(String names) {
    Set<TestFault> faults = EnumSet.noneOf(TestFault.class);
    for (String name : names.split(",")) {
      if (!name.isBlank()) {
        faults.add(named(name.strip()));
      }
    }
    return faults;
  }

  private static TestFault named(String name) {
    return Arrays.stream(values())
        .filter(fault -> fault.token().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException(PROPERTY + ": unknown: " + name));
  }

  private String token() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
