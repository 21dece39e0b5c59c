package io.raftwood.redis.machine.set;

import io.raftwood.kv.object.Elements;
import io.raftwood.kv.object.FoundObject;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.level.Feature;
import io.raftwood.redis.RedisNumbers;
import io.raftwood.redis.RedisReply;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Small sets of integers are listed in ascending order, like the intsets of Redis. They are stored
 * like any other set, and sorted when they are read. Pure functions.
 */
public final class IntegerSets {
  /** Redis' default {@code set-max-intset-entries}. */
  private static final int MEMBERS_MAX = 512;

  private IntegerSets() {}

  private static boolean isSmall(int level, long members) {
    return Feature.SMALL_ORDER.isEnabledAt(level) && members <= MEMBERS_MAX;
  }

  /** Whether {@code object} is such a set. It reads up to the first member that is no integer. */
  public static boolean isOne(int level, FoundObject object) {
    if (object.type() != ObjectType.SET || !isSmall(level, object.size())) {
      return false;
    }
    try (Elements members = object.all()) {
      while (members.next()) {
        if (RedisNumbers.whole(members.name()).isEmpty()) {
          return false;
        }
      }
    }
    return true;
  }

  /** The bulk replies {@code members}: sorted if they form such a set, otherwise as they are. */
  static List<RedisReply> sorted(int level, List<RedisReply> members) {
    if (!isSmall(level, members.size())) {
      return members;
    }
    Map<Long, RedisReply> byNumber = new TreeMap<>();
    for (RedisReply member : members) {
      OptionalLong number = RedisNumbers.whole(((RedisReply.Bulk) member).value());
      if (number.isEmpty()) {
        return members;
      }
      byNumber.put(number.getAsLong(), member);
    }
    return List.copyOf(byNumber.values());
  }
}
