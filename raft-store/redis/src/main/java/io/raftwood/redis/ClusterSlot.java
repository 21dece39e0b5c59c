package io.raftwood.redis;

import io.raftwood.bytes.Bytes;
import io.raftwood.slot.SlotRule;
import java.util.List;

/** The slots of Redis Cluster. Its clients go by them; they place no key here. */
public final class ClusterSlot {
  public static final int COUNT = 16_384;

  private ClusterSlot() {}

  /** The low bits of CRC-16/XMODEM, whose polynomial is x^16 + x^12 + x^5 + 1. */
  public static int of(Bytes key) {
    Bytes hashed = hashed(key);
    int crc = 0;
    for (int at = 0; at < hashed.length(); at++) {
      int top = ((crc >> 8) ^ hashed.at(at)) & 0xff;
      top ^= top >> 4;
      crc = (crc << 8) ^ (top << 12) ^ (top << 5) ^ top;
    }
    return crc & (COUNT - 1);
  }

  private static Bytes hashed(Bytes key) {
    return SlotRule.HASH_TAGS.tagOf(key).orElse(key);
  }

  /**
   * Whether {@code command} has unrelated keys that share a slot by chance, and dividing it among
   * the groups of {@code rule} would separate no keys that have the same tag.
   */
  public static boolean isSharedByChance(RedisCommand command, SlotRule rule) {
    List<Bytes> keys = Footprint.of(command).keys().stream().map(key -> key.name()).toList();
    if (keys.size() < 2) {
      return false;
    }
    int slot = of(keys.get(0));
    Bytes first = hashed(keys.get(0));
    return keys.stream().anyMatch(key -> !hashed(key).equals(first))
        && keys.stream().allMatch(key -> of(key) == slot)
        && (rule.hashTags() || keys.stream().allMatch(key -> hashed(key).equals(key)));
  }
}
