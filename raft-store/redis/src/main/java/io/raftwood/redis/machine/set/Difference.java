package io.raftwood.redis.machine.set;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.object.Elements;
import io.raftwood.kv.object.FoundObject;
import io.raftwood.kv.object.MemberLookups;
import io.raftwood.redis.RedisLimits;
import io.raftwood.redis.machine.command.WorkLimit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * A set difference. Members of the first set are taken a chunk at a time, and of the chunk and
 * another set the smaller one is walked: so many small sets cost the sum of their sizes.
 *
 * @param others the sets to subtract; empty for a missing key
 */
public record Difference(
    FoundObject first, List<Optional<FoundObject>> others, WorkLimit workLimit) {
  private static final long CHUNK_BYTES = 8 << 20;

  /**
   * Gives {@code taker} each member with its value, in the order of their places.
   *
   * @return whether it wanted more after the last one
   */
  public boolean forEach(BiPredicate<Bytes, Bytes> taker) {
    workLimit.expect(first.size());
    // Earlier builds look up one member after another.
    long chunkBytes = workLimit.isLegacy() ? 0 : CHUNK_BYTES;
    Map<Bytes, Bytes> chunk = new LinkedHashMap<>();
    long bytes = 0;
    try (Elements members = first.all()) {
      while (members.next()) {
        workLimit.look();
        Bytes member = members.name();
        chunk.put(member, members.value());
        bytes += member.length() + RedisLimits.REPLY_OVERHEAD;
        if (bytes > chunkBytes) {
          if (!drain(chunk, taker)) {
            return false;
          }
          bytes = 0;
        }
      }
    }
    return drain(chunk, taker);
  }

  private boolean drain(Map<Bytes, Bytes> chunk, BiPredicate<Bytes, Bytes> taker) {
    for (int i = 0; i < others.size() && !chunk.isEmpty(); i++) {
      subtract(chunk, others.get(i));
    }
    boolean more =
        chunk.entrySet().stream().allMatch(one -> taker.test(one.getKey(), one.getValue()));
    chunk.clear();
    return more;
  }

  private void subtract(Map<Bytes, Bytes> chunk, Optional<FoundObject> other) {
    if (other.isEmpty()) {
      chunk.keySet().forEach(member -> workLimit.look());
      return;
    }
    if (other.get().size() >= chunk.size()) {
      // A chunk covers only its share of the places, so the density is that of the whole sets.
      try (MemberLookups members = new MemberLookups(other.get(), first.size())) {
        chunk.keySet().removeIf(member -> has(members, member));
      }
      return;
    }
    try (Elements members = other.get().all()) {
      while (members.next()) {
        workLimit.look();
        chunk.remove(members.name());
      }
    }
  }

  private boolean has(MemberLookups set, Bytes member) {
    workLimit.look();
    return set.get(member).isPresent();
  }
}
