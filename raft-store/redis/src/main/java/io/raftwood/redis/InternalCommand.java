package io.raftwood.redis;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.kv.KvLimits;
import io.raftwood.slot.SlotRange;
import java.util.List;

/**
 * A generic command that nodes send for blocked clients, or to copy libraries. Clients and scripts
 * cannot call it. It has one argument, which holds its fields.
 *
 * @param <T> its fields
 */
public record InternalCommand<T>(String name, Layout<T> layout) {
  private static final Layout<Bytes> ARGUMENT = f -> f.sized(bytes -> bytes);

  /**
   * Asks what the blocking call with these arguments should do first: a {@link Readiness}. For an
   * {@code XREAD} the reply has the last ID of each stream.
   */
  public static final InternalCommand<List<Bytes>> PROBE =
      new InternalCommand<>("wait.probe", f -> f.list(all -> all, ARGUMENT));

  /** Asks how many waits a key could serve now. */
  public static final InternalCommand<Awaited> COUNT =
      new InternalCommand<>("wait.count", Awaited.LAYOUT);

  /** Replies with the revision of the receipt, or 0 if it left none, and the call's reply. */
  public static final InternalCommand<Take> TAKE =
      new InternalCommand<>(
          "receipt.take",
          f ->
              new Take(
                  f.field(Take::owner, ReceiptOwner.LAYOUT),
                  f.varint(Take::serial),
                  f.flag(Take::woken),
                  f.list(Take::call, ARGUMENT)));

  /** Replies 1 when all is done, and 0 if it has to be sent again for the rest. */
  public static final InternalCommand<Settle> SETTLE =
      new InternalCommand<>(
          "receipt.settle",
          f ->
              new Settle(
                  f.field(Settle::owner, ReceiptOwner.LAYOUT),
                  f.varint(Settle::floor),
                  f.list(
                      Settle::outcomes,
                      g -> new Outcome(g.varint(Outcome::serial), g.varint(Outcome::delivered)))));

  /** Replies as {@link #TAKE}, with the reply to {@link #SETTLE} as a third element. */
  public static final InternalCommand<TakeAndSettle> TAKE_AND_SETTLE =
      new InternalCommand<>(
          "receipt.take+settle",
          f ->
              new TakeAndSettle(
                  f.field(TakeAndSettle::take, TAKE.layout()),
                  f.count(TakeAndSettle::slotEpoch, 0, Integer.MAX_VALUE),
                  f.field(TakeAndSettle::settle, SETTLE.layout())));

  /** Replies as {@link #SETTLE}. */
  public static final InternalCommand<Reclaim> RECLAIM =
      new InternalCommand<>(
          "receipt.reclaim",
          f ->
              new Reclaim(
                  f.field(Reclaim::owner, ReceiptOwner.LAYOUT),
                  f.flag(Reclaim::putsBack),
                  f.flag(Reclaim::ended)));

  /** Prevents all elements popped so far in a database from being put back. */
  public static final InternalCommand<Integer> FLUSH =
      new InternalCommand<>("receipt.flush", f -> f.count(n -> n, 0, KvLimits.DATABASES - 1));

  /** Asks for the owners, each followed by the number of its receipts. Its argument is empty. */
  public static final InternalCommand<Bytes> OWNERS =
      new InternalCommand<>("receipt.owners", ARGUMENT);

  /** Asks for the version of a group's libraries. Its argument is empty. */
  public static final InternalCommand<Bytes> LIBRARY_VERSION =
      new InternalCommand<>("library.version", ARGUMENT);

  /** Asks which libraries a group has. Its argument is empty. */
  public static final InternalCommand<Bytes> LIBRARY_STOCK =
      new InternalCommand<>("library.stock", ARGUMENT);

  /** Asks what a group with this {@link #LIBRARY_STOCK} has to adopt; nil if it is not behind. */
  public static final InternalCommand<Bytes> LIBRARY_FETCH =
      new InternalCommand<>("library.fetch", ARGUMENT);

  /** Takes a reply to {@link #LIBRARY_FETCH}; replies nil if the stock has shrunk since. */
  public static final InternalCommand<Bytes> LIBRARY_ADOPT =
      new InternalCommand<>("library.adopt", ARGUMENT);

  /** The reply to {@link #PROBE}, by its ordinal. */
  public enum Readiness {
    /** No data is available. */
    EMPTY,
    /** Data is available, but other calls may have waited for it first. */
    IN_TURN,
    /** The call takes nothing from others, and has to run once in any case. */
    AT_ONCE
  }

  /**
   * Runs a blocking {@code call} without waiting, unless it has left a receipt already.
   *
   * @param woken whether it has waited, which changes some error replies
   */
  public record Take(ReceiptOwner owner, long serial, boolean woken, List<Bytes> call) {}

  /**
   * Removes receipts.
   *
   * @param floor the owner has finished all lower serials: elements that their receipts still hold
   *     are put back, and a late {@link Take} has no effect
   * @param outcomes by descending serial, so that elements are put back in their original order
   */
  public record Settle(ReceiptOwner owner, long floor, List<Outcome> outcomes) {}

  /**
   * A take that also removes earlier receipts, which then need no log entry of their own.
   *
   * @param slotEpoch of the cluster; a group whose slots have changed since settles nothing
   */
  public record TakeAndSettle(Take take, int slotEpoch, Settle settle) {}

  /**
   * The outcome of a take.
   *
   * @param delivered the revision of the receipt whose reply the client got; 0 if it got none
   */
  public record Outcome(long serial, long delivered) {}

  /**
   * Removes all receipts of an owner that cannot settle them.
   *
   * @param ended whether the owner is certain never to return
   */
  public record Reclaim(ReceiptOwner owner, boolean putsBack, boolean ended) {}

  /** The command with {@code fields}, before it is routed. */
  public Invocation with(T fields, int database) {
    return new Invocation(
        List.of(Bytes.utf8(name), layout.encode(fields)),
        database,
        SlotRange.ALL,
        0,
        Invocation.Mode.NORMAL);
  }
}
