package io.raftwood.redis.machine.blocking;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.object.FoundObject;
import io.raftwood.kv.object.FoundStream;
import io.raftwood.kv.object.PoppedKeys;
import io.raftwood.level.Feature;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.redis.InternalCommand;
import io.raftwood.redis.ReceiptOwner;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.codec.RedisReplyCodec;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.syntax.BlockingPop;
import io.raftwood.redis.syntax.StreamRead;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/** The {@link InternalCommand}s on receipts. */
public final class ReceiptCommands {
  public static final List<CommandSpec> ALL =
      List.of(
          CommandSpec.internal(InternalCommand.TAKE, true, ReceiptCommands::take),
          CommandSpec.internal(InternalCommand.SETTLE, true, ReceiptCommands::settle),
          CommandSpec.internal(
                  InternalCommand.TAKE_AND_SETTLE, true, ReceiptCommands::takeAndSettle)
              .since(Feature.TAKE_AND_SETTLE.level()),
          CommandSpec.internal(InternalCommand.RECLAIM, true, ReceiptCommands::reclaim),
          CommandSpec.internal(InternalCommand.FLUSH, true, ReceiptCommands::flush),
          CommandSpec.internal(InternalCommand.OWNERS, false, ReceiptCommands::owners));

  /** After this much work, the remaining receipts are left to the next command. */
  private static final long WORK_ENOUGH = 8 << 20;

  private static final RedisReply UNFINISHED = new RedisReply.Number(0);
  private static final RedisReply FINISHED = new RedisReply.Number(1);

  private static final RedisReply.Error STREAM_GONE =
      new RedisReply.Error("UNBLOCKED", "the stream key no longer exists");
  private static final RedisReply.Error GROUP_GONE =
      new RedisReply.Error(
          "NOGROUP", "the consumer group this client was blocked on no longer exists");

  private ReceiptCommands() {}

  /** The reply of a call, and where it has popped. */
  private record Taken(RedisReply reply, Bytes key, Optional<Receipt.Source> source) {
    static final Taken NOTHING = new Taken(RedisReply.NO_ARRAY, Bytes.EMPTY, Optional.empty());
  }

  private static RedisReply takeAndSettle(
      CommandContext context, InternalCommand.TakeAndSettle both) {
    List<RedisReply> replies = new ArrayList<>(take(context, both.take()).replies());
    boolean moved = context.found(0).context().ownership().epoch() > both.slotEpoch();
    replies.add(moved ? UNFINISHED : settle(context, both.settle()));
    return new RedisReply.Array(replies);
  }

  private static RedisReply.Array take(CommandContext context, InternalCommand.Take take) {
    StoredReceipts receipts = new StoredReceipts(context, take.owner());
    Optional<Receipt> earlier = receipts.find(take.serial());
    if (earlier.isPresent()) {
      return taken(earlier.get().revision(), RedisReplyCodec.decode(earlier.get().reply()));
    }
    Taken taken = receipts.isSettled(take.serial()) ? Taken.NOTHING : run(context, take);
    if (taken.reply() instanceof RedisReply.Error || taken.reply().equals(RedisReply.NO_ARRAY)) {
      return taken(0, taken.reply());
    }
    ApplyContext apply = context.stored().context();
    boolean withDatabase = taken.source().isPresent() || Feature.PINS.isEnabledAt(context.level());
    Receipt receipt =
        new Receipt(
            apply.revision(),
            RedisReplyCodec.encode(taken.reply()),
            withDatabase ? context.database() : 0,
            taken.key(),
            taken.source());
    apply.budget().take(receipt.reply().length());
    receipts.add(take.serial(), receipt);
    receipts.save();
    return taken(receipt.revision(), taken.reply());
  }

  private static RedisReply.Array taken(long revision, RedisReply reply) {
    return new RedisReply.Array(List.of(new RedisReply.Number(revision), reply));
  }

  private static Taken run(CommandContext context, InternalCommand.Take take) {
    if (!StreamRead.isOne(take.call())) {
      return pop(context, BlockingPop.parse(take.call()));
    }
    StreamRead read = StreamRead.parse(take.call());
    Optional<RedisReply> lost = take.woken() ? lostGroup(context, read) : Optional.empty();
    return new Taken(
        lost.orElseGet(() -> context.delegate(take.call())), read.keys().get(0), Optional.empty());
  }

  private static Optional<RedisReply> lostGroup(CommandContext context, StreamRead read) {
    for (Bytes key : read.keys()) {
      Optional<FoundStream> stream =
          WaitQueries.stream(FoundObject.find(context.found().context(), key));
      if (stream.flatMap(found -> found.group(read.reader().orElseThrow().group())).isEmpty()) {
        return Optional.of(stream.isEmpty() ? STREAM_GONE : GROUP_GONE);
      }
    }
    return Optional.empty();
  }

  /** As in Redis, a call that is blocked overlooks a key that has got another type meanwhile. */
  private static Taken pop(CommandContext context, BlockingPop pop) {
    for (Bytes key : pop.sources()) {
      Optional<FoundObject> found = FoundObject.find(context.found().context(), key);
      if (found.isPresent() && found.get().type() == pop.end().type()) {
        Receipt.Source source =
            new Receipt.Source(context.database(), pop.end(), found.get().expiryMillis());
        return new Taken(
            BlockingCommands.take(context, pop, key),
            key,
            pop.target().isEmpty() ? Optional.of(source) : Optional.empty());
      }
    }
    return Taken.NOTHING;
  }

  private static RedisReply settle(CommandContext context, InternalCommand.Settle settle) {
    StoredReceipts receipts = new StoredReceipts(context, settle.owner());
    BooleanSupplier mayGoOn = allowance(context);
    boolean finished =
        removeAll(receipts, settle.outcomes(), mayGoOn)
            && receipts.removeBelow(settle.floor(), true, mayGoOn);
    if (finished) {
      receipts.raiseFloor(settle.floor());
    }
    receipts.save();
    return finished ? FINISHED : UNFINISHED;
  }

  private static boolean removeAll(
      StoredReceipts receipts, List<InternalCommand.Outcome> outcomes, BooleanSupplier mayGoOn) {
    for (InternalCommand.Outcome outcome : outcomes) {
      Optional<Receipt> found = receipts.find(outcome.serial());
      if (found.isPresent()) {
        if (!mayGoOn.getAsBoolean()) {
          return false;
        }
        // A different revision: a duplicate take came late, and no client got what it popped.
        receipts.remove(
            outcome.serial(), found.get(), found.get().revision() != outcome.delivered());
      }
    }
    return true;
  }

  private static RedisReply reclaim(CommandContext context, InternalCommand.Reclaim reclaim) {
    StoredReceipts receipts = new StoredReceipts(context, reclaim.owner());
    boolean finished = receipts.removeBelow(Long.MAX_VALUE, reclaim.putsBack(), allowance(context));
    if (finished && reclaim.ended()) {
      receipts.drop();
    } else {
      receipts.save();
    }
    return finished ? FINISHED : UNFINISHED;
  }

  /** Always allows one receipt, however large, so that each command makes progress. */
  private static BooleanSupplier allowance(CommandContext context) {
    AtomicBoolean first = new AtomicBoolean(true);
    return () -> first.getAndSet(false) || context.account().spent() < WORK_ENOUGH;
  }

  private static RedisReply flush(CommandContext context, int database) {
    forgetPopped(context, database);
    return RedisReply.OK;
  }

  /**
   * Keeps the elements that were popped from keys of {@code database} from going back.
   *
   * @return whether the group has receipts, of any database
   */
  public static boolean forgetPopped(CommandContext context, int database) {
    boolean any =
        StoredReceipts.owners(context.found(0).context().view()).values().stream()
            .anyMatch(count -> count > 0);
    if (any) {
      ApplyContext apply = context.stored(database).context();
      new PoppedKeys(apply.batch()).forgetAll(apply.revision());
    }
    return any;
  }

  private static RedisReply owners(CommandContext context, Bytes nothing) {
    List<RedisReply> replies = new ArrayList<>();
    StoredReceipts.withoutForeign(context.found(0).context())
        .forEach((owner, count) -> {
          replies.add(new RedisReply.Bulk(ReceiptOwner.LAYOUT.encode(owner)));
          replies.add(new RedisReply.Number(count));
        });
    return new RedisReply.Array(replies);
  }
}
