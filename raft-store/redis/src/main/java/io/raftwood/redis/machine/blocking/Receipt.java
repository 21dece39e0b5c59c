package io.raftwood.redis.machine.blocking;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.DecimalText;
import io.raftwood.bytes.Layout;
import io.raftwood.redis.RedisDoubles;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.codec.RedisReplyCodec;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.syntax.BlockingPop;
import io.raftwood.slot.Ownership;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * A receipt: the result of a blocking call, kept until its node reports whether the client got it.
 *
 * @param revision of the command that took it
 * @param reply encoded
 * @param database of the key. Below the feature level of pins, 0 unless there is a source
 * @param key that it was taken from, or the first of them; the receipt goes with it in a split
 * @param source empty if the call has left what it took in another list, or as pending entries
 */
record Receipt(long revision, Bytes reply, int database, Bytes key, Optional<Source> source) {
  /** Format 2 adds the database where no source tells it. */
  static final Layout<Receipt> LAYOUT =
      f -> {
        int format =
            f.count(receipt -> receipt.source.isEmpty() && receipt.database != 0 ? 2 : 1, 1, 2);
        long revision = f.varint(Receipt::revision);
        Bytes reply = f.sized(Receipt::reply);
        Bytes key = f.sized(Receipt::key);
        Optional<Source> source = f.optional(Receipt::source, Source.LAYOUT);
        int database =
            format == 2 ? f.u8(Receipt::database) : source.map(Source::database).orElse(0);
        return new Receipt(revision, reply, database, key, source);
      };

  /**
   * Where the elements go back to.
   *
   * @param expiryMillis that the key had; 0 = none
   */
  record Source(int database, BlockingPop.End end, long expiryMillis) {
    static final Layout<Source> LAYOUT =
        f ->
            new Source(
                f.u8(Source::database),
                f.oneOf(Source::end, List.of(BlockingPop.End.values())),
                f.varint(Source::expiryMillis));
  }

  /** Whether a split has given its key to another group. */
  boolean isForeign(Ownership group) {
    return group.in(database).isForeign(key);
  }

  /** Puts the elements back, unless the key has expired or has another type by now. */
  void putBack(CommandContext context) {
    Source to = source.orElseThrow();
    context.select(to.database());
    boolean expiresAgain =
        to.expiryMillis() != 0 && !context.found().findWithoutValue(key).exists();
    if (expiresAgain && to.expiryMillis() <= context.stored().context().clockMillis()) {
      return;
    }
    context.delegate(push(to));
    if (expiresAgain) {
      context.delegate(
          List.of(Bytes.utf8("pexpireat"), key, DecimalText.format(to.expiryMillis())));
    }
  }

  /** A member that was added again keeps its newer score. */
  private List<Bytes> push(Source to) {
    List<Bytes> call = new ArrayList<>();
    BlockingCommands.leaves(RedisReplyCodec.decode(reply)).skip(1).forEach(e -> call.add(text(e)));
    // The last element taken goes back first, and a score comes before its member.
    Collections.reverse(call);
    call.addAll(
        0,
        switch (to.end()) {
          case LEFT -> List.of(Bytes.utf8("lpush"), key);
          case RIGHT -> List.of(Bytes.utf8("rpush"), key);
          case MIN, MAX -> List.of(Bytes.utf8("zadd"), key, Bytes.utf8("nx"));
        });
    return call;
  }

  private static Bytes text(RedisReply leaf) {
    return leaf instanceof RedisReply.Decimal score
        ? Bytes.utf8(RedisDoubles.text(score.number()))
        : ((RedisReply.Bulk) leaf).value();
  }
}
