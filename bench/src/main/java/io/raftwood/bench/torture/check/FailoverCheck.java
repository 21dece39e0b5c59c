package io.raftwood.bench.torture.check;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The check that a group elects a leader within two election timeouts of its leader's death.
 * Thread-safe.
 *
 * <p>If the machine was overloaded meanwhile, the time is reported but not evaluated.
 */
public final class FailoverCheck {
  /** A thread that wakes up later than this has waited for a CPU, and so may the servers have. */
  private static final Duration BUSY = Duration.ofMillis(50);

  private final Duration limit;
  private final List<Duration> judged = new ArrayList<>();
  private final List<String> late = new ArrayList<>();
  private int busy;

  public FailoverCheck(Duration electionTimeout) {
    this.limit = electionTimeout.multipliedBy(2);
  }

  /**
   * Records one failover.
   *
   * @param what the group and node, for reports
   * @param time from the kill until another node led
   * @param delay by which a thread of this process woke up late meanwhile
   * @return the time, as text
   */
  public synchronized String took(String what, Duration time, Duration delay) {
    String text = seconds(time);
    if (delay.compareTo(BUSY) > 0) {
      busy++;
      return text + ", not judged: this machine was busy for " + seconds(delay);
    }
    judged.add(time);
    if (time.compareTo(limit) > 0) {
      late.add(what + " after " + text);
    }
    return text;
  }

  public synchronized CheckResult result() {
    String name = "failover: within two election timeouts";
    String others = busy == 0 ? "" : "; not judged as this machine was busy: " + busy;
    if (!late.isEmpty()) {
      return CheckResult.failed(
          name, "later than " + seconds(limit) + ": " + String.join("; ", late) + others);
    }
    if (judged.isEmpty()) {
      return CheckResult.skipped(name, "none was measured" + others);
    }
    Duration longest = judged.stream().max(Duration::compareTo).orElseThrow();
    return CheckResult.passed(
        name,
        judged.size() + ", the longest " + seconds(longest) + " of " + seconds(limit) + others);
  }

  private static String seconds(Duration time) {
    return String.format(Locale.ROOT, "%.2f s", time.toMillis() / 1e3);
  }
}
