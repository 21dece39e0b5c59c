package io.raftwood.bench.torture.check;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The check that a paged scan returns each name that exists throughout, none twice, and none that
 * never existed during the scan.
 */
public final class WalkCheck {
  private final Set<String> lasting;
  private final Set<String> possible;
  private final List<String> shown = new ArrayList<>();

  /** A scan that begins while exactly {@code names} exist. */
  public WalkCheck(Collection<String> names) {
    lasting = new HashSet<>(names);
    possible = new HashSet<>(names);
  }

  /** Records that {@code names} were added or removed during the scan. */
  public void changed(Collection<String> names) {
    names.forEach(lasting::remove);
    possible.addAll(names);
  }

  public void page(List<String> names) {
    shown.addAll(names);
  }

  /** The violation, if any, after the last page. */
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
