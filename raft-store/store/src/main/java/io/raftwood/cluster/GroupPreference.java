package io.raftwood.cluster;

import java.util.List;

/**
 * A group's desired voters, in order of leadership preference.
 *
 * @param group the group's name
 * @param voters all its voters, each once: master1, master2, ...
 */
public record GroupPreference(String group, List<String> voters) {
  public GroupPreference {
    voters = List.copyOf(voters);
  }
}
