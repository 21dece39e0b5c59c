package io.raftwood.redis.blocking;

import io.raftwood.bytes.Layout;
import io.raftwood.bytes.Variants;
import io.raftwood.redis.Awaited;
import io.raftwood.redis.ReceiptOwner;
import java.util.List;

/** The messages of the kind {@code WAITS}; {@code docs/internals/formats} has their bytes. */
sealed interface WaitMessage {
  Layout<Long> ID = f -> f.varint(id -> id);

  /** The reply to {@link Wake} and {@link WhichStart}. */
  Layout<ReceiptOwner> RECEIVER = Layout.inFormat(1, ReceiptOwner.LAYOUT);

  Layout<WaitMessage> FORMAT_1 = variants(false);

  Layout<WaitMessage> FORMAT_2 = variants(true);

  /** Nodes of 1.3.0 send format 1, unless an update has an ordered wait. */
  Layout<WaitMessage> LAYOUT =
      f -> f.field(message -> message, f.count(message -> 2, 1, 2) == 1 ? FORMAT_1 : FORMAT_2);

  private static Layout<WaitMessage> variants(boolean withOrder) {
    Layout<Entry> entry =
        f ->
            new Entry(
                f.varint(Entry::id),
                f.varint(Entry::ageMicros),
                f.list(Entry::awaited, Awaited.LAYOUT),
                withOrder && f.flag(Entry::ordered));
    return Variants.of(WaitMessage.class)
        .add(
            1,
            Update.class,
            f ->
                new Update(
                    f.field(Update::owner, ReceiptOwner.LAYOUT),
                    f.text(Update::group),
                    f.varint(Update::sequence),
                    f.flag(Update::first),
                    f.list(Update::waiting, entry),
                    f.list(Update::ended, ID)))
        .add(
            2,
            Wake.class,
            f -> new Wake(f.u64(Wake::start), f.text(Wake::group), f.list(Wake::ids, ID)))
        .add(3, WhichStart.class, f -> new WhichStart())
        .exhaustive();
  }

  /**
   * From a node to the leader of a group; one at a time. The reply is a {@link Verdict}.
   *
   * @param sequence one more than that of the last update
   * @param first whether the leader is to forget what the node has told it before
   * @param waiting new waits, and woken ones that found nothing
   */
  record Update(
      ReceiptOwner owner,
      String group,
      long sequence,
      boolean first,
      List<Entry> waiting,
      List<Long> ended)
      implements WaitMessage {}

  /**
   * A wait. Its age gives it the same place at any leader.
   *
   * @param ordered whether it takes one element, and its node sends the takes of such waits in the
   *     order of a {@link Wake}
   */
  record Entry(long id, long ageMicros, List<Awaited> awaited, boolean ordered) {}

  /**
   * The reply to an {@link Update}.
   *
   * @param accepted if not, the node has to begin again, perhaps at another leader
   * @param refused the waits that the leader has no memory for
   */
  record Verdict(boolean accepted, List<Long> refused) {
    static final Verdict BEGIN_AGAIN = new Verdict(false, List.of());

    static final Layout<Verdict> LAYOUT =
        Layout.inFormat(
            1, f -> new Verdict(f.flag(Verdict::accepted), f.list(Verdict::refused, ID)));
  }

  /** From the leader: wakes these waits. The reply is the receiver's {@link ReceiptOwner}. */
  record Wake(long start, String group, List<Long> ids) implements WaitMessage {}

  /** From a leader that has receipts of the node. The reply is its {@link ReceiptOwner}. */
  record WhichStart() implements WaitMessage {}
}
