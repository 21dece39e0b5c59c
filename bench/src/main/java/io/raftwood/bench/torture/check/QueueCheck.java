package io.raftwood.bench.torture.check;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toSet;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The checks for queues of unique elements that are pushed at one end and taken by blocking pops at
 * the other. What is left in a queue at the end counts as popped then.
 */
public final class QueueCheck {
  /** A node counts as silent after 30 s, which may have begun a little before the pop. */
  private static final long SILENCE_NANOS = Duration.ofSeconds(25).toNanos();

  private final List<Append> pushes;
  private final List<Pop> interrupted;

  /** By element, in the order in which they were sent. */
  private final Map<String, List<Pop>> deliveries;

  /** The order of the lists does not matter. Pushes that were refused are not among them. */
  public QueueCheck(List<Append> pushes, List<Pop> pops) {
    List<Pop> sorted = pops.stream().sorted(Comparator.comparingLong(Pop::invokedAt)).toList();
    this.pushes = List.copyOf(pushes);
    this.interrupted = sorted.stream().filter(pop -> pop.element().isEmpty()).toList();
    this.deliveries =
        sorted.stream()
            .filter(pop -> pop.element().isPresent())
            .collect(groupingBy(pop -> pop.element().orElseThrow()));
  }

  /** Every acknowledged element was delivered, and nothing else but those of unknown outcome. */
  public CheckResult noneLost(String name) {
    List<Append> acknowledged = pushes.stream().filter(Append::known).toList();
    List<Append> lost =
        acknowledged.stream().filter(push -> !deliveries.containsKey(push.piece())).toList();
    if (!lost.isEmpty()) {
      return CheckResult.failed(
          name, lost.size() + " acknowledged elements are lost, first " + lost.get(0).toJson());
    }
    Set<String> sent = pushes.stream().map(Append::piece).collect(toSet());
    for (String element : deliveries.keySet()) {
      if (!sent.contains(element)) {
        return CheckResult.failed(name, element + " was delivered, but never pushed or refused");
      }
    }
    return acknowledged.isEmpty()
        ? CheckResult.unknown(name, "no push was answered")
        : CheckResult.passed(
            name, acknowledged.size() + " elements, " + interrupted.size() + " interrupted pops");
  }

  /** An element is redelivered only if the node that delivered it restarted or was silent. */
  public CheckResult twiceOnlyAfterAFailure(String name) {
    long repeated = 0;
    for (List<Pop> pops : deliveries.values()) {
      for (int i = 1; i < pops.size(); i++) {
        // A call that was sent later may have been served first.
        if (!mayRepeat(pops.get(i - 1), pops.get(i)) && !mayRepeat(pops.get(i), pops.get(i - 1))) {
          return CheckResult.failed(name, "delivered twice though no node failed: " + pops);
        }
        repeated++;
      }
    }
    return CheckResult.passed(name, repeated + " came again");
  }

  private static boolean mayRepeat(Pop first, Pop second) {
    return first.nodeUpUntil() < second.returnedAt()
        || second.returnedAt() - first.invokedAt() > SILENCE_NANOS;
  }

  /**
   * No element is overtaken by one that was pushed after it, unless it was put back. Each
   * interrupted pop can account for one.
   */
  public CheckResult inOrder(String name) {
    Map<String, List<Append>> queues =
        pushes.stream()
            .filter(push -> deliveries.containsKey(push.piece()))
            .collect(groupingBy(Append::key));
    long putBack = 0;
    for (Map.Entry<String, List<Append>> queue : queues.entrySet()) {
      List<Overtaken> overtaken = overtaken(queue.getValue());
      List<Pop> causes =
          interrupted.stream().filter(pop -> pop.key().equals(queue.getKey())).toList();
      for (int i = 0; i < overtaken.size(); i++) {
        Overtaken one = overtaken.get(i);
        if (i >= causes.size() || causes.get(i).invokedAt() > one.by().returnedAt()) {
          return CheckResult.failed(name, one.push().toJson() + " was overtaken by " + one.by());
        }
      }
      putBack += overtaken.size();
    }
    return CheckResult.passed(name, putBack + " were overtaken while they were put back");
  }

  /** Earliest first. */
  private List<Overtaken> overtaken(List<Append> queue) {
    NavigableMap<Long, Pop> firstOfThosePushedFrom = new TreeMap<>();
    Optional<Pop> first = Optional.empty();
    for (Append push :
        queue.stream().sorted(Comparator.comparingLong(Append::invokedAt).reversed()).toList()) {
      for (Pop pop : deliveries.get(push.piece())) {
        if (first.isEmpty() || pop.returnedAt() < first.get().returnedAt()) {
          first = Optional.of(pop);
        }
      }
      firstOfThosePushedFrom.put(push.invokedAt(), first.orElseThrow());
    }
    List<Overtaken> overtaken = new ArrayList<>();
    for (Append push : queue) {
      Map.Entry<Long, Pop> later = firstOfThosePushedFrom.higherEntry(push.returnedAt());
      long askedFor = deliveries.get(push.piece()).get(0).invokedAt();
      if (later != null && later.getValue().returnedAt() < askedFor) {
        overtaken.add(new Overtaken(push, later.getValue()));
      }
    }
    overtaken.sort(Comparator.comparingLong(one -> one.by().returnedAt()));
    return overtaken;
  }

  private record Overtaken(Append push, Pop by) {}
}
