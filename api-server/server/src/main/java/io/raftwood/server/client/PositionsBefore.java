package io.raftwood.server.client;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The log positions just before a removal, for {@link AuditEvent#before}. Not thread-safe. */
public final class PositionsBefore {
  private final Map<String, Long> byGroup = new TreeMap<>();

  /**
   * The removal is in the entry {@code index} of {@code group}. Only a group's first entry counts.
   *
   * @param group empty if it is not known
   * @param index 0 if it is not known
   */
  public void add(String group, long index) {
    if (index > 0 && !group.isEmpty()) {
      byGroup.putIfAbsent(group, index - 1);
    }
  }

  /** As {@code backup save --at} takes them. */
  @Override
  public String toString() {
    return byGroup.entrySet().stream()
        .map(at -> at.getKey() + "=" + at.getValue())
        .collect(Collectors.joining(","));
  }
}
