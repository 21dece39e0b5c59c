package io.raftwood.top;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Costs by subject. Not thread-safe. */
public final class CostTable {
  /** The rows of each ranking that outlast their second, or leave their node. */
  static final int KEPT = 32;

  private final Map<Subject, Row> rows = new HashMap<>();

  /** The cost of one subject. */
  public record Row(Subject subject, Cost cost) {}

  void add(Row row) {
    rows.merge(row.subject, row, (old, more) -> new Row(old.subject, old.cost.plus(more.cost)));
  }

  /** Adds the rows of {@code node}, and one with its total. */
  public void addNode(String node, List<Row> ofNode) {
    ofNode.forEach(this::add);
    // Every request has exactly one API.
    Cost total =
        ofNode.stream()
            .filter(row -> row.subject.kind() == Subject.Kind.API)
            .map(Row::cost)
            .reduce(Cost.NONE, Cost::plus);
    add(new Row(Subject.named(Subject.Kind.NODE, node), total));
  }

  /** The {@code count} costliest rows of {@code kind}, in descending order. */
  public List<Row> ranking(Subject.Kind kind, Cost.Measure measure, int count) {
    return ranking(byRanking().getOrDefault(kind, List.of()), measure, count);
  }

  private static List<Row> ranking(List<Row> rivals, Cost.Measure measure, int count) {
    TopK<Row> top = new TopK<>(count, row -> measure.of(row.cost));
    rivals.forEach(top::offer);
    return top.heaviestFirst();
  }

  /** The rows that are among the first {@value #KEPT} by any measure. */
  List<Row> costliest() {
    Set<Row> kept = new HashSet<>();
    for (List<Row> rivals : byRanking().values()) {
      for (Cost.Measure measure : Cost.Measure.values()) {
        kept.addAll(ranking(rivals, measure, KEPT));
      }
    }
    return List.copyOf(kept);
  }

  private Map<Subject.Kind, List<Row>> byRanking() {
    return rows.values().stream()
        .collect(Collectors.groupingBy(row -> row.subject.kind().ranking()));
  }
}
