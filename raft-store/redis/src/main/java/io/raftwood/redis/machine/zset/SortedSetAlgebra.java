package io.raftwood.redis.machine.zset;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.object.Elements;
import io.raftwood.kv.object.FoundObject;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.kv.redis.ScoreValue;
import io.raftwood.redis.Combination;
import io.raftwood.redis.Combination.Kind;
import io.raftwood.redis.Combination.Sum;
import io.raftwood.redis.SortedSetWrite.Scored;
import io.raftwood.redis.machine.command.FoundNames;
import io.raftwood.redis.machine.command.WorkLimit;
import io.raftwood.redis.machine.set.Difference;
import io.raftwood.redis.machine.set.Intersection;
import io.raftwood.redis.machine.set.UnionMembers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Union, intersection and difference of sorted sets and sets. A missing key is an empty set. For
 * one call.
 */
final class SortedSetAlgebra {
  private static final Set<ObjectType> SETS = EnumSet.of(ObjectType.SORTED_SET, ObjectType.SET);

  private static final Comparator<Scored> ORDER =
      Comparator.comparingDouble(Scored::score).thenComparing(Scored::member);

  private final List<Source> sources = new ArrayList<>();
  private final Kind kind;
  private final Sum sum;
  private final WorkLimit workLimit;

  /** Looks up the source keys; refuses keys of other types. */
  SortedSetAlgebra(FoundNames names, Combination combination, WorkLimit workLimit) {
    this.kind = combination.kind();
    this.sum = combination.sum();
    this.workLimit = workLimit;
    for (int i = 0; i < combination.keys().size(); i++) {
      double weight = combination.weights().isEmpty() ? 1 : combination.weights().get(i);
      sources.add(new Source(names.object(combination.keys().get(i), SETS), weight));
    }
    if (kind != Kind.DIFFERENCE) {
      // As Redis does: where scores are added, their order can show in the last digit.
      sources.sort(Comparator.comparingLong(Source::size));
    }
  }

  /** A set with the factor for its scores. */
  private record Source(Optional<FoundObject> set, double weight) {
    long size() {
      return set.map(FoundObject::size).orElse(0L);
    }

    /** The score of a member, which a plain set does not keep. */
    double score(Bytes value) {
      double score = value.isEmpty() ? 1 : ScoreValue.score(value);
      return weight * score;
    }
  }

  /** The members of the result with their scores, in their order. */
  List<Scored> members() {
    List<Scored> members = new ArrayList<>();
    if (kind == Kind.UNION) {
      unite(members);
    } else if (kind == Kind.DIFFERENCE) {
      subtract(members);
    } else {
      intersect(Long.MAX_VALUE, members);
    }
    members.sort(ORDER);
    return members;
  }

  /** How many members an intersection has; stops at {@code limit}. */
  long count(long limit) {
    List<Scored> members = new ArrayList<>();
    intersect(limit, members);
    return members.size();
  }

  private void unite(List<Scored> taken) {
    workLimit.expect(sources.stream().mapToLong(Source::size).sum());
    UnionMembers known = new UnionMembers(sources.size());
    for (Source source : sources) {
      if (source.set().isEmpty()) {
        continue;
      }
      known.beginSet();
      try (Elements elements = source.set().get().all()) {
        while (elements.next()) {
          workLimit.look();
          Bytes member = elements.name();
          double score = numberOr0(source.score(elements.value()));
          int number = known.add(elements.place(), member);
          if (number < 0) {
            workLimit.take(member);
            taken.add(new Scored(score, member));
          } else {
            Scored old = taken.get(number);
            taken.set(number, new Scored(together(old.score(), score), old.member()));
          }
        }
      }
    }
  }

  /** The sources are in the order of their sizes, so a missing one is the first. */
  private void intersect(long limit, List<Scored> taken) {
    if (sources.get(0).set().isEmpty()) {
      return;
    }
    Intersection common =
        new Intersection(sources.stream().map(one -> one.set().orElseThrow()).toList(), workLimit);
    if (limit == Long.MAX_VALUE) {
      common.expectAll();
    }
    common.forEach((member, values) -> {
      workLimit.take(member);
      taken.add(new Scored(score(values), member));
      return taken.size() < limit;
    });
  }

  private void subtract(List<Scored> taken) {
    Source first = sources.get(0);
    if (first.set().isEmpty()) {
      return;
    }
    List<Optional<FoundObject>> others =
        sources.stream()
            .skip(1)
            .map(Source::set)
            .filter(set -> set.isPresent() || workLimit.isLegacy())
            .toList();
    new Difference(first.set().get(), others, workLimit)
        .forEach((member, value) -> {
          workLimit.take(member);
          return taken.add(new Scored(numberOr0(first.score(value)), member));
        });
  }

  /** The score of a member that has these {@code values} in the sources. */
  private double score(List<Bytes> values) {
    double score = numberOr0(sources.get(0).score(values.get(0)));
    for (int i = 1; i < values.size(); i++) {
      score = together(score, sources.get(i).score(values.get(i)));
    }
    return score;
  }

  private double together(double one, double other) {
    return switch (sum) {
      case SUM -> numberOr0(one + other);
      case LEAST -> other < one ? other : one;
      case GREATEST -> other > one ? other : one;
    };
  }

  /** Arithmetic on infinite scores may give NaN, which Redis turns into 0. */
  private static double numberOr0(double score) {
    return Double.isNaN(score) ? 0 : score + 0.0;
  }
}
