package io.raftwood.redis.machine.set;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.object.Elements;
import io.raftwood.kv.object.FoundObject;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.redis.SetOperation;
import io.raftwood.redis.machine.command.FoundNames;
import io.raftwood.redis.machine.command.WorkLimit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Union, intersection and difference of sets. A missing key is an empty set. For one call. */
final class SetAlgebra {
  private final List<Optional<FoundObject>> sets = new ArrayList<>();
  private final WorkLimit workLimit;

  /** Looks up the sets {@code names}; refuses keys of other types. */
  SetAlgebra(FoundNames found, List<Bytes> names, WorkLimit workLimit) {
    this.workLimit = workLimit;
    Map<Bytes, Optional<FoundObject>> known = new HashMap<>();
    for (Bytes name : names) {
      Optional<FoundObject> set = found.object(name, ObjectType.SET);
      sets.add(known.computeIfAbsent(name, first -> set));
    }
  }

  /**
   * Gives {@code taker} the members one after another, each once.
   *
   * @param taker says whether it wants more
   */
  void forEach(SetOperation operation, Predicate<Bytes> taker) {
    switch (operation) {
      case INTERSECTION -> intersect(true, taker);
      case DIFFERENCE -> sets.get(0).ifPresent(first -> subtract(first, present(1), taker));
      case UNION -> unite(taker);
    }
  }

  /** How many members the intersection has; stops at {@code limit}, unless that is 0. */
  long countCommon(long limit) {
    long[] count = {0};
    intersect(limit == 0, member -> ++count[0] != limit);
    return count[0];
  }

  private void unite(Predicate<Bytes> taker) {
    List<Optional<FoundObject>> present = present(0);
    workLimit.expect(present.stream().mapToLong(set -> set.orElseThrow().size()).sum());
    // These are bounded: the taker keeps the same members, under a limit.
    UnionMembers taken = new UnionMembers(present.size());
    boolean more = true;
    for (int i = 0; i < present.size() && more; i++) {
      FoundObject set = present.get(i).orElseThrow();
      more =
          workLimit.isLegacy()
              ? subtract(set, present.subList(0, i), taker)
              : walk(set, taken, taker);
    }
  }

  private void intersect(boolean whole, Predicate<Bytes> taker) {
    if (sets.stream().anyMatch(Optional::isEmpty)) {
      return;
    }
    List<FoundObject> bySize =
        present(0).stream()
            .map(Optional::get)
            .sorted(Comparator.comparingLong(FoundObject::size))
            .toList();
    Intersection common = new Intersection(bySize, workLimit);
    if (whole) {
      common.expectAll();
    }
    common.forEach((member, values) -> taker.test(member));
  }

  /** The existing sets from index {@code from} on. */
  private List<Optional<FoundObject>> present(int from) {
    Stream<Optional<FoundObject>> named = sets.stream().skip(from).filter(Optional::isPresent);
    // A set that is named again is the same object here, and changes no result.
    return (workLimit.isLegacy() ? named : named.distinct()).toList();
  }

  /** The members of a set that none of the others has; whether more are wanted. */
  private boolean subtract(
      FoundObject set, List<Optional<FoundObject>> others, Predicate<Bytes> taker) {
    return new Difference(set, others, workLimit).forEach((member, value) -> taker.test(member));
  }

  private boolean walk(FoundObject set, UnionMembers taken, Predicate<Bytes> taker) {
    taken.beginSet();
    try (Elements members = set.all()) {
      while (members.next()) {
        workLimit.look();
        Bytes member = members.name();
        if (taken.add(members.place(), member) < 0 && !taker.test(member)) {
          return false;
        }
      }
    }
    return true;
  }
}
