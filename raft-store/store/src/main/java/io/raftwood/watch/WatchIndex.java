package io.raftwood.watch;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.ChangeFilter;
import io.raftwood.change.ChangeTarget;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * An index of subscriptions by name and prefix. A change is looked up once by its whole name and
 * once per subscribed prefix length, so the cost is the same for ten or ten thousand watchers. Not
 * thread-safe.
 */
final class WatchIndex {
  private final Set<Subscription> all = new HashSet<>();
  private final Map<Wanted, Set<Subscription>> exact = new HashMap<>();
  private final Map<Wanted, Set<Subscription>> prefixes = new HashMap<>();

  /** The number of subscriptions for each prefix length, with or without a table. */
  private final TreeMap<Integer, Integer> lengths = new TreeMap<>();

  /** Names in a table, or anywhere in their database. */
  private record Wanted(int database, Optional<Bytes> table, Bytes name) {}

  void add(Subscription subscription) {
    if (!all.add(subscription)) {
      return;
    }
    ChangeFilter filter = subscription.filter();
    (filter.exact() ? exact : prefixes)
        .computeIfAbsent(wanted(filter), absent -> new HashSet<>())
        .add(subscription);
    if (!filter.exact()) {
      lengths.merge(filter.name().length(), 1, Integer::sum);
    }
  }

  void remove(Subscription subscription) {
    if (!all.remove(subscription)) {
      return;
    }
    ChangeFilter filter = subscription.filter();
    Map<Wanted, Set<Subscription>> sharing = filter.exact() ? exact : prefixes;
    Wanted wanted = wanted(filter);
    sharing.get(wanted).remove(subscription);
    if (sharing.get(wanted).isEmpty()) {
      sharing.remove(wanted);
    }
    if (!filter.exact() && lengths.merge(filter.name().length(), -1, Integer::sum) == 0) {
      lengths.remove(filter.name().length());
    }
  }

  private static Wanted wanted(ChangeFilter filter) {
    return new Wanted(filter.database(), filter.table(), filter.name());
  }

  Collection<Subscription> all() {
    return all;
  }

  /** Calls {@code found} for each subscription that matches {@code subject}. */
  void find(ChangeTarget subject, Consumer<Subscription> found) {
    if (subject.name().isEmpty()) {
      tell(all, subject, found);
      return;
    }
    find(Optional.empty(), subject, found);
    if (!subject.table().isEmpty()) {
      find(Optional.of(subject.table()), subject, found);
    }
  }

  private void find(Optional<Bytes> table, ChangeTarget subject, Consumer<Subscription> found) {
    Bytes name = subject.name();
    tell(exact.getOrDefault(new Wanted(subject.database(), table, name), Set.of()), subject, found);
    for (int length : lengths.headMap(name.length(), true).keySet()) {
      Wanted prefix = new Wanted(subject.database(), table, name.slice(0, length));
      tell(prefixes.getOrDefault(prefix, Set.of()), subject, found);
    }
  }

  private static void tell(
      Set<Subscription> wanting, ChangeTarget subject, Consumer<Subscription> found) {
    for (Subscription one : wanting) {
      if (one.filter().takes(subject)) {
        found.accept(one);
      }
    }
  }
}
