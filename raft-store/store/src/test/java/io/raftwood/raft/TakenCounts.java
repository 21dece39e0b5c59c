package io.raftwood.raft;

import io.raftwood.slot.Crossings;
import io.raftwood.slot.CutCounts;
import io.raftwood.slot.SlotRule;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What the split guard would get from a node's {@link Crossings}. */
public record TakenCounts(List<CutCounts> all) {
  public static TakenCounts from(Crossings crossings) {
    return new TakenCounts(crossings.take());
  }

  /** By command, the requests that had keys below {@code cut} and from it on. */
  public Map<String, Long> across(int cut, SlotRule rule) {
    Map<String, Long> byCommand = new TreeMap<>();
    for (CutCounts counts : all) {
      if (counts.kind().isUnder(rule) && counts.across(cut) > 0) {
        byCommand.merge(counts.kind().command(), counts.across(cut), Long::sum);
      }
    }
    return byCommand;
  }
}
