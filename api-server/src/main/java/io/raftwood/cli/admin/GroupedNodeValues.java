package io.raftwood.cli.admin;

import io.raftwood.cli.node.TextTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What nodes say of named things, those together that say the same. */
final class GroupedNodeValues {
  private static final String ALL = "all";

  private final Map<String, Map<String, List<String>>> nodesByValue = new LinkedHashMap<>();
  private final boolean complete;
  private int nodes;

  /**
   * Nothing so far.
   *
   * @param complete whether all nodes of the cluster will be added; else they are always named
   */
  GroupedNodeValues(boolean complete) {
    this.complete = complete;
  }

  /** Takes down all that {@code node} says. */
  void add(String node, Map<String, String> values) {
    nodes++;
    values.forEach(
        (key, value) ->
            nodesByValue
                .computeIfAbsent(key, unknown -> new LinkedHashMap<>())
                .computeIfAbsent(value, unknown -> new ArrayList<>())
                .add(node));
  }

  /** A line for each thing and each of its values, with the nodes that say so. */
  TextTable table(String keyTitle, String valueTitle) {
    TextTable table = new TextTable(keyTitle, valueTitle, "NODES");
    nodesByValue.forEach(
        (key, values) ->
            values.forEach(
                (value, names) ->
                    table.add(
                        key,
                        value,
                        complete && names.size() == nodes ? ALL : String.join(",", names))));
    return table;
  }
}
