package io.raftwood.bench.torture.check;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks the acquisitions of locks, and the writes under their conditions. Thread-safe. */
public final class LockCheck {
  private final Findings rising = new Findings("locks: tokens only rise", "acquisitions");
  private final Findings exclusive = new Findings("locks: one holder writes", "guarded writes");
  private final Map<String, Long> highest = new HashMap<>();
  private final Set<String> issued = new HashSet<>();

  /** The highest token that an acquisition of {@code lock} has returned so far, or 0. */
  public synchronized long highestToken(String lock) {
    return highest.getOrDefault(lock, 0L);
  }

  /** An acquisition has returned {@code token}; {@code before} was the highest when it began. */
  public synchronized void acquired(String lock, long before, long token) {
    boolean isNew = issued.add(lock + " " + token);
    rising.expect(
        isNew && token > before,
        "%s: token %d %s".formatted(lock, token, isNew ? "after " + before : "a second time"));
    highest.merge(lock, token, Math::max);
  }

  /**
   * The holder of {@code token} has written under the lock's condition.
   *
   * @param previous the token of the write that it has replaced, or 0
   * @param again whether this holder has written before, so that nobody else may have since
   */
  public void wrote(String lock, long token, long previous, boolean again) {
    exclusive.expect(
        again ? previous == token : previous <= token,
        "%s: the holder of %d wrote after that of %d".formatted(lock, token, previous));
  }

  public List<CheckResult> results() {
    return List.of(rising.result(), exclusive.result());
  }
}
