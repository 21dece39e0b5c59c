package io.raftwood.peer.identity;

import java.util.List;
import java.util.stream.Collectors;

/** How a node that refuses another says which clusters its own has succeeded, by a recovery. */
public final class Succession {
  private static final String CLAIM = "; it has succeeded cluster ";

  private Succession() {}

  /** What is added to an objection. */
  public static String claim(List<String> predecessors) {
    return predecessors.stream().map(id -> CLAIM + id).collect(Collectors.joining());
  }

  static boolean claims(String objection, String clusterId) {
    return objection.contains(CLAIM + clusterId);
  }
}
