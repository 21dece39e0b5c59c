package io.raftwood.slot;

import io.raftwood.bytes.Layout;

/**
 * A range of slots.
 *
 * @param from the first one, 0..1024
 * @param to the exclusive end, {@code from}..1024
 */
public record SlotRange(int from, int to) {
  public static final SlotRange ALL = new SlotRange(0, Slot.COUNT);

  public static final Layout<SlotRange> LAYOUT =
      f -> new SlotRange(f.u16(SlotRange::from), f.u16(SlotRange::to));

  public SlotRange {
    if (from < 0 || to < from || to > Slot.COUNT) {
      throw new IllegalArgumentException("slots " + from + ".." + to);
    }
  }

  public boolean isEmpty() {
    return from == to;
  }

  public boolean contains(int slot) {
    return slot >= from && slot < to;
  }

  /** The slots that lie in both; empty if there are none. */
  public SlotRange intersect(SlotRange other) {
    int start = Math.max(from, other.from);
    return new SlotRange(start, Math.max(start, Math.min(to, other.to)));
  }

  /** Whether a cut before the slot {@code cut} leaves slots on both sides. */
  public boolean canBeCutAt(int cut) {
    return cut > from && cut < to;
  }
}
