package io.raftwood.raft.jraft;

import io.raftwood.raft.apply.Containment;
import io.raftwood.raft.entry.KernelCommand;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The exceptions that one replica has contained, and the state of the resulting audit. A running
 * audit is marked on disk, so it begins again after a restart. Thread-safe.
 */
public final class ContainedExceptions implements Containment {
  private static final Logger LOG = LoggerFactory.getLogger(ContainedExceptions.class);
  private static final Duration ALARM_TIME = Duration.ofHours(1);
  private static final int LOGGED_MAX = 100;

  private final String group;
  private final ReplicaDirectory directory;
  private final Set<Optional<StackTraceElement>> logged = new HashSet<>();
  private long count;
  private String last = "";
  private long lastNanos;
  private long suspectIndex;
  private Step step;
  private LongConsumer onSuspect = index -> {};

  /** The steps of an audit, in their order. */
  public enum Step {
    /** To propose {@link KernelCommand.Barrier#AUDIT}. */
    ANNOUNCE,
    /** To compare the replica with the others. */
    COMPARE,
    /**
     * To take snapshots until the log has lost the entry: a new replica, or a later build, could
     * apply it with another outcome. Not before, or a wrong state could spread by its snapshot.
     */
    COMPACT,
    /** No audit is pending. */
    NONE
  }

  ContainedExceptions(String group, ReplicaDirectory directory) {
    this.group = group;
    this.directory = directory;
    step = directory.has(ReplicaDirectory.Mark.UNVERIFIED) ? Step.ANNOUNCE : Step.NONE;
  }

  @Override
  public synchronized void undone(long index, int family, RuntimeException exception) {
    note("a command of family " + family + " in entry " + index + " was undone", exception);
    suspect(index, Step.ANNOUNCE);
  }

  /** Counts {@code exception}; it is logged unless one from the same place was. */
  synchronized void note(String what, RuntimeException exception) {
    count++;
    // Omits the message: it may quote user data, and everybody can read alarms.
    last = what + " (" + exception.getClass().getSimpleName() + ")";
    lastNanos = System.nanoTime();
    Optional<StackTraceElement> origin =
        Arrays.stream(exception.getStackTrace())
            .filter(frame -> frame.getClassName().startsWith("io.raftwood."))
            .findFirst();
    if (logged.size() < LOGGED_MAX && logged.add(origin)) {
      LOG.error("CONTAINED EXCEPTION in {}: {}; please report this bug", group, what, exception);
    }
  }

  @Override
  public synchronized void auditRequested(long index) {
    suspect(index, Step.COMPARE);
  }

  /** Tells {@code listener} the index of each entry that has thrown or asks for an audit. */
  synchronized void onSuspect(LongConsumer listener) {
    onSuspect = listener;
  }

  private void suspect(long index, Step next) {
    onSuspect.accept(index);
    if (step == Step.NONE) {
      mark(true);
    }
    suspectIndex = index;
    step = next;
  }

  private void mark(boolean set) {
    try {
      directory.set(ReplicaDirectory.Mark.UNVERIFIED, set);
    } catch (UncheckedIOException e) {
      // A full disk must not turn the exception into a fault after all.
      LOG.warn("{}: cannot note whether the replica is verified: {}", group, e.getMessage());
    }
  }

  public synchronized Step step() {
    return step;
  }

  /** Whether the state has yet to be compared, and must not spread by a snapshot. */
  synchronized boolean isInDoubt() {
    return step == Step.ANNOUNCE || step == Step.COMPARE;
  }

  /** The replica was equal to a majority at the log index {@code index}. */
  public synchronized void verified(long index) {
    if (step == Step.COMPARE && index > suspectIndex) {
      step = Step.COMPACT;
    }
  }

  /** Whether a snapshot is wanted, now that the log begins at {@code firstIndex}. */
  synchronized boolean wantsCompaction(long firstIndex) {
    if (step == Step.COMPACT && firstIndex > suspectIndex) {
      step = Step.NONE;
      mark(false);
    }
    return step == Step.COMPACT;
  }

  /** How many exceptions there were since the start. */
  public synchronized long count() {
    return count;
  }

  /** The last contained exception, for an hour after it. */
  public synchronized Optional<String> recent() {
    return count > 0 && System.nanoTime() - lastNanos < ALARM_TIME.toNanos()
        ? Optional.of(last)
        : Optional.empty();
  }
}
