package io.raftwood.raft;

import io.raftwood.bytes.Bytes;
import java.util.Optional;

/**
 * The slot rule: which part of a name is hashed to place it in a group. Rows are keyed by {@link
 * Slot#of} under either rule, so a change of the rule moves none.
 */
public enum SlotRule {
  /** The whole name, as in hustdb. */
  WHOLE_NAME,
  /** The name's hash tag if it has one, as in Redis Cluster. */
  HASH_TAGS;

  /** The rule that a change leads to. */
  public SlotRule other() {
    return this == WHOLE_NAME ? HASH_TAGS : WHOLE_NAME;
  }

  /** The slot that places the key or table {@code name}. */
  public int slotOf(Bytes name) {
    return Slot.of(tagOf(name).orElse(name));
  }

  /** The text between the first opening brace and the next closing one, unless it is empty. */
  public Optional<Bytes> tagOf(Bytes name) {
    if (this == WHOLE_NAME) {
      return Optional.empty();
    }
    int start = indexOf('{', name, 0) + 1;
    int end = indexOf('}', name, start);
    return end > start && end < name.length()
        ? Optional.of(name.slice(start, end))
        : Optional.empty();
  }

  private static int indexOf(char wanted, Bytes name, int from) {
    int at = from;
    while (at < name.length() && name.at(at) != wanted) {
      at++;
    }
    return at;
  }
}
