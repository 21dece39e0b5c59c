package io.raftwood.bench.torture.check;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The check that a group has at most one leader per term. Thread-safe. */
public final class LeadersCheck {
  private final Map<Term, String> leaders = new HashMap<>();
  private final Set<String> groups = new HashSet<>();
  private Optional<String> wrong = Optional.empty();

  /** Records that {@code node} claimed to lead {@code group} in {@code term}. */
  public synchronized void saw(String group, long term, String node) {
    groups.add(group);
    String other = leaders.putIfAbsent(new Term(group, term), node);
    if (other != null && !other.equals(node) && wrong.isEmpty()) {
      wrong = Optional.of(other + " and " + node + " both lead " + group + " in term " + term);
    }
  }

  public synchronized CheckResult result() {
    String name = "leaders: one for each term";
    return wrong
        .map(text -> CheckResult.failed(name, text))
        .orElseGet(() ->
            CheckResult.passed(
                name, leaders.size() + " terms of " + groups.size() + " groups seen"));
  }

  /** The verdict on a run in which nothing happened that could depose a leader. */
  public synchronized CheckResult unchanged() {
    String name = "leaders: none deposed";
    Map<String, Set<Long>> terms = new TreeMap<>();
    leaders
        .keySet()
        .forEach(
            term -> terms.computeIfAbsent(term.group(), any -> new TreeSet<>()).add(term.number()));
    if (terms.isEmpty()) {
      return CheckResult.unknown(name, "none was seen");
    }
    return terms.values().stream().allMatch(seen -> seen.size() == 1)
        ? CheckResult.passed(name, "every group stayed in its term")
        : CheckResult.failed(name, "terms of each group: " + terms);
  }

  private record Term(String group, long number) {}
}
