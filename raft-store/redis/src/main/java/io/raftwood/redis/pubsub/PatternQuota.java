package io.raftwood.redis.pubsub;

import io.raftwood.redis.RedisSyntaxException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * Bounds a node's distinct patterns, against which every message is matched, so that some users
 * cannot use up the room of the others. Guarded by the lock of {@link PubSub}.
 */
final class PatternQuota {
  private static final int USER_BYTES_MAX = 64 << 10;
  private static final int NODE_BYTES_MAX = 256 << 10;

  /** The second half of the node's room is kept for users who take no more than this. */
  private static final int MODEST_BYTES_MAX = 4 << 10;

  private static final int PATTERN_OVERHEAD = 32;

  private final Share node = new Share();
  private final Map<String, Share> users = new HashMap<>();

  private static final class Share {
    private final Map<Topic, Integer> subscriptions = new HashMap<>();
    private long bytes;

    long growthBy(Collection<Topic> added) {
      return added.stream()
          .filter(topic -> topic.isPattern() && !subscriptions.containsKey(topic))
          .mapToLong(PatternQuota::cost)
          .sum();
    }

    void count(Topic pattern, int change) {
      int before = subscriptions.size();
      subscriptions.merge(pattern, change, Integer::sum);
      subscriptions.remove(pattern, 0);
      bytes += (subscriptions.size() - before) * cost(pattern);
    }
  }

  private static long cost(Topic pattern) {
    return (long) pattern.name().length() + PATTERN_OVERHEAD;
  }

  /** Throws unless {@code user} has room for the patterns among the distinct {@code added}. */
  void require(String user, Collection<Topic> added) {
    Share own = users.getOrDefault(user, new Share());
    long ofUser = own.bytes + own.growthBy(added);
    if (ofUser > USER_BYTES_MAX) {
      throw full("one user at one node", USER_BYTES_MAX);
    }
    long most = ofUser > MODEST_BYTES_MAX ? NODE_BYTES_MAX / 2 : NODE_BYTES_MAX;
    long growth = node.growthBy(added);
    if (growth > 0 && node.bytes + growth > most) {
      throw full("one node", most);
    }
  }

  private static RedisSyntaxException full(String whose, long most) {
    return RedisSyntaxException.of(
        "too many patterns: those of %s may take %d bytes".formatted(whose, most));
  }

  /** Counts a subscription that begins (1) or ends (-1). */
  void count(Membership member, int change) {
    if (member.topic().isPattern()) {
      String user = member.subscriber().user();
      Share own = users.computeIfAbsent(user, first -> new Share());
      own.count(member.topic(), change);
      node.count(member.topic(), change);
      if (own.bytes == 0) {
        users.remove(user);
      }
    }
  }
}
