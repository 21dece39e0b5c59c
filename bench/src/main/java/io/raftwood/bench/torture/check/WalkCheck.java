package io.raftwood.bench.torture.check;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A paged walk shows each name that exists throughout, none twice, and none that did not exist at
 * some time during the walk.
 */
public final class WalkCheck {
  private final Set<String> lasting;
  private final Set<String> possible;
  private final List<String> shown = new ArrayList<>();

  /** A walk that begins while exactly {@code names} exist. */
  public WalkCheck(Collection<String> names) {
    lasting = new HashSet<>(names);
    possible = new HashSet<>(names);
  }

  /** These were added or removed during the walk. */
  public void changed(Collection<String> names) {
    names.forEach(lasting::remove);
    possible.addAll(names);
  }

  public void page(List<String> names) {
    shown.addAll(names);
  }

  /** What is wrong, after the last page. */
  public Optional<String> violation() {
    Set<String> seen = new HashSet<>();
    for (String name : shown) {
      if (!seen.add(name)) {
        return Optional.of(name + " comes twice");
      }
      if (!possible.contains(name)) {
        return Optional.of(name + " should not exist");
      }
    }
    return lasting.stream()
        .filter(name -> !seen.contains(name))
        .findFirst()
        .map(name -> name + " is missing");
  }
}
