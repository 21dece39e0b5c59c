package io.raftwood.bench.torture.check;

import static java.util.stream.Collectors.groupingBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The check that a consumer group delivers each entry of its stream once as new, in stream order,
 * and keeps it pending exactly until it is acknowledged.
 */
public final class GroupCheck {
  private GroupCheck() {}

  /** What a consumer did with an entry. */
  public enum Kind {
    /** Received the entry as a new one. */
    READ,
    /** Claimed the entry while it was pending. */
    CLAIM,
    ACK
  }

  /**
   * One entry in one call. Times are nanoseconds.
   *
   * @param returnedAt {@link Long#MAX_VALUE} for an acknowledgement of unknown outcome
   */
  public record Use(Kind kind, String id, long invokedAt, long returnedAt) {}

  /**
   * Checks a group that has no new entries left.
   *
   * @param stream the ids of all entries, in order
   * @param pending the ids that are pending at the end
   */
  public static CheckResult check(
      String name, List<String> stream, Set<String> pending, List<Use> uses) {
    Map<String, List<Use>> entries = uses.stream().collect(groupingBy(Use::id));
    long latestRead = Long.MIN_VALUE;
    for (String id : stream) {
      List<Use> own = Optional.ofNullable(entries.remove(id)).orElse(List.of());
      Optional<String> wrong = wrong(own, pending.contains(id));
      if (wrong.isPresent()) {
        return CheckResult.failed(name, id + " " + wrong.get() + ": " + own);
      }
      for (Use read : of(Kind.READ, own)) {
        if (read.returnedAt() < latestRead) {
          return CheckResult.failed(name, id + " was read before an earlier entry: " + own);
        }
        latestRead = Math.max(latestRead, read.invokedAt());
      }
    }
    if (!entries.isEmpty()) {
      return CheckResult.failed(name, "delivered, but not in the stream: " + entries.keySet());
    }
    return of(Kind.READ, uses).isEmpty()
        ? CheckResult.unknown(name, "no entry was read")
        : CheckResult.passed(
            name, stream.size() + " entries, " + of(Kind.CLAIM, uses).size() + " claims");
  }

  private static Optional<String> wrong(List<Use> entry, boolean pending) {
    if (of(Kind.READ, entry).size() > 1) {
      return Optional.of("was new twice");
    }
    List<Use> acks = of(Kind.ACK, entry);
    if (acks.isEmpty() && !pending) {
      return Optional.of("is lost, neither acknowledged nor pending");
    }
    long done = acks.stream().mapToLong(Use::returnedAt).min().orElse(Long.MAX_VALUE);
    boolean claimed = of(Kind.CLAIM, entry).stream().anyMatch(claim -> claim.invokedAt() > done);
    return claimed || pending && done != Long.MAX_VALUE
        ? Optional.of("was pending after its acknowledgement")
        : Optional.empty();
  }

  private static List<Use> of(Kind kind, List<Use> uses) {
    return uses.stream().filter(use -> use.kind() == kind).toList();
  }
}
