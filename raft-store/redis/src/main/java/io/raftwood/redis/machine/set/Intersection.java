package io.raftwood.redis.machine.set;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.object.Elements;
import io.raftwood.kv.object.FoundObject;
import io.raftwood.kv.object.MemberLookups;
import io.raftwood.redis.machine.command.WorkLimit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * An intersection: the members of the first set are looked up in all others.
 *
 * @param sets the smallest one first
 */
public record Intersection(List<FoundObject> sets, WorkLimit workLimit) {
  /** Only so many of the other sets may hold a cursor: a command can name 100,000. */
  private static final int CURSORS_MAX = 8;

  /** Says that all members will be wanted; see {@link WorkLimit#expect}. */
  public void expectAll() {
    workLimit.expect(sets.getFirst().size() * Math.min(2, sets.size()));
  }

  /**
   * Gives {@code taker} each member, in the order of their places, for as long as it wants more.
   * The member comes with its value in each set, in a list that is used again.
   */
  public void forEach(BiPredicate<Bytes, List<Bytes>> taker) {
    FoundObject first = sets.getFirst();
    List<MemberLookups> others = new ArrayList<>();
    for (FoundObject other : sets.subList(1, sets.size())) {
      others.add(new MemberLookups(other, others.size() < CURSORS_MAX ? first.size() : 0));
    }
    List<Bytes> values = new ArrayList<>();
    try (Elements members = first.all()) {
      boolean more = true;
      while (more && members.next()) {
        workLimit.look();
        Bytes member = members.name();
        values.clear();
        values.add(members.value());
        more = !isInAll(others, member, values) || taker.test(member, values);
      }
    } finally {
      others.forEach(MemberLookups::close);
    }
  }

  private boolean isInAll(List<MemberLookups> others, Bytes member, List<Bytes> values) {
    for (MemberLookups other : others) {
      workLimit.look();
      Optional<Bytes> value = other.get(member);
      if (value.isEmpty()) {
        return false;
      }
      values.add(value.get());
    }
    return true;
  }
}
