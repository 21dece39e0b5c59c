package io.raftwood.raft.jraft;

import io.raftwood.raft.apply.Containment;
import io.raftwood.raft.entry.KernelCommand;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The exceptions that one replica has contained, and whether it has been found equal to the others
 * since. That it has not is marked on disk, so a restart does not end the doubt. Thread-safe.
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
  private long undoneIndex;
  private long suspectIndex;
  private boolean unverified;
  private boolean unannounced;

  ContainedExceptions(String group, ReplicaDirectory directory) {
    this.group = group;
    this.directory = directory;
    unverified = directory.has(ReplicaDirectory.Mark.UNVERIFIED);
    unannounced = unverified;
  }

  @Override
  public synchronized void undone(long index, int family, RuntimeException exception) {
    note("a command of family " + family + " in entry " + index + " was undone", exception);
    undoneIndex = index;
    unannounced = true;
    suspect(index);
  }

  /** Counts {@code exception}; it is logged unless one from the same place was. */
  synchronized void note(String what, RuntimeException exception) {
    count++;
    // Not its message: that may quote a user's data, and everybody can read alarms.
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
    unannounced = false;
    suspect(index);
  }

  private void suspect(long index) {
    suspectIndex = index;
    if (!unverified) {
      mark(true);
    }
  }

  private void mark(boolean set) {
    unverified = set;
    try {
      directory.set(ReplicaDirectory.Mark.UNVERIFIED, set);
    } catch (UncheckedIOException e) {
      // A full disk must not turn the exception into a fault after all.
      LOG.warn("{}: cannot note whether the replica is verified: {}", group, e.getMessage());
    }
  }

  /** Whether the replica is yet to be found equal to the others. */
  public synchronized boolean isUnverified() {
    return unverified;
  }

  /** Whether no {@link KernelCommand.Barrier#AUDIT} has followed the last undone command. */
  public synchronized boolean isUnannounced() {
    return unannounced;
  }

  /** The replica was equal to a majority at the log index {@code index}. */
  public synchronized void verified(long index) {
    if (unverified && !unannounced && index > suspectIndex) {
      mark(false);
    }
  }

  /** The log index of the last undone command; 0 if there was none since the start. */
  synchronized long undoneIndex() {
    return undoneIndex;
  }

  /** How many exceptions there were since the start. */
  public synchronized long count() {
    return count;
  }

  /** What happened last, for an hour after it. */
  public synchronized Optional<String> recent() {
    return count > 0 && System.nanoTime() - lastNanos < ALARM_TIME.toNanos()
        ? Optional.of(last)
        : Optional.empty();
  }
}
