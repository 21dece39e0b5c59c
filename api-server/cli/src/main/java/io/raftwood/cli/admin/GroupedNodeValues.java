package io.raftwood.cli.admin;

import io.raftwood.cli.node.TextTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Key-value pairs reported by nodes, with the nodes grouped by equal values. */
final class GroupedNodeValues {
  private static final String ALL = "all";

  private final Map<String, Map<String, List<String>>> nodesByValue = new LinkedHashMap<>();
  private final boolean complete;
  private int nodes;

  /** Unless {@code complete}, which promises all nodes, the table never abbreviates to "all". */
  GroupedNodeValues(boolean complete) {
    this.complete = complete;
  }

  void add(String node, Map<String, String> values) {
    nodes++;
    values.forEach((key, value) ->
        nodesByValue
            .computeIfAbsent(key, unknown -> new LinkedHashMap<>())
            .computeIfAbsent(value, unknown -> new ArrayList<>())
            .add(node));
  }

  /** A row for each key and distinct value, with the nodes that report it. */
  TextTable table(String keyTitle, String valueTitle) {
    TextTable table = new TextTable(keyTitle, valueTitle, "NODES");
    nodesByValue.forEach((key, values) ->
        values.forEach((value, names) ->
            table.add(
                key, value, complete && names.size() == nodes ? ALL : String.join(",", names))));
    return table;
  }
}
