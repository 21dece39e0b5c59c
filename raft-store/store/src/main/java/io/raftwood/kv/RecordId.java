package io.raftwood.kv;

import io.raftwood.bytes.Bytes;
import io.raftwood.slot.RoutingKey;
import io.raftwood.slot.Slot;
import io.raftwood.slot.SlotRule;
import java.util.Optional;

/**
 * Names one record.
 *
 * @param kind what it is
 * @param table the table it belongs to, 1..{@link KvLimits#TABLE_BYTES_MAX} bytes without NUL;
 *     empty for a key
 * @param name the key, field or member, 1..{@link KvLimits#nameBytesMax} bytes
 */
public record RecordId(RecordKind kind, Bytes table, Bytes name) implements RoutingKey {
  public static RecordId key(Bytes key) {
    return new RecordId(RecordKind.KEY, Bytes.EMPTY, key);
  }

  public static RecordId field(Bytes table, Bytes field) {
    return new RecordId(RecordKind.HASH_FIELD, table, field);
  }

  public static RecordId member(Bytes table, Bytes member) {
    return new RecordId(RecordKind.SET_MEMBER, table, member);
  }

  public static RecordId scored(Bytes table, Bytes member) {
    return new RecordId(RecordKind.SORTED_SET_MEMBER, table, member);
  }

  /** The slot: of the table for sorted sets, which thus lie in one group; else of the name. */
  public int slot() {
    return Slot.of(kind == RecordKind.SORTED_SET_MEMBER ? table : name);
  }

  /** The slot that decides its group under {@code rule}; {@link #slot()} orders its rows. */
  @Override
  public int placement(SlotRule rule) {
    if (rule.pin().isPresent()) {
      return rule.pin().getAsInt();
    }
    Optional<Bytes> tag = rule.tagOf(kind.inTable() ? table : name);
    return tag.isPresent() ? Slot.of(tag.get()) : slot();
  }
}
