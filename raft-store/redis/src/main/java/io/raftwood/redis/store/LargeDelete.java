package io.raftwood.redis.store;

import io.raftwood.bytes.Bytes;
import io.raftwood.concurrent.Futures;
import io.raftwood.kv.scan.StepLoop;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.OutcomeUnknownException;
import io.raftwood.redis.InDatabase;
import io.raftwood.redis.LimitErrors;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisLimits;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.RedisSyntax;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * A {@code DEL} or {@code UNLINK} of many keys. It is one command if the limits allow that, and
 * otherwise runs in pieces, between which other clients are served. Used once.
 */
public final class LargeDelete {
  /** About one turn of apply. */
  private static final int PIECE_KEYS = 2000;

  private final RedisCommand command;
  private final List<Bytes> keys;
  private final RequestOptions options;
  private final BiFunction<RedisCommand, RequestOptions, CompletableFuture<Replicated<RedisReply>>>
      send;

  /** Each piece has as much time as the request had. */
  private final Duration timeout;

  private int done;
  private long deleted;

  LargeDelete(
      RedisCommand command,
      RequestOptions options,
      BiFunction<RedisCommand, RequestOptions, CompletableFuture<Replicated<RedisReply>>> send) {
    this.command = command;
    this.options = options;
    this.send = send;
    keys = keysOf(command);
    timeout = Duration.ofNanos(options.deadline().remainingNanos());
  }

  /**
   * Parses a delete with more keys than one command may have; empty for any other request.
   *
   * @param name in lower case
   * @throws io.raftwood.redis.RedisSyntaxException when the arguments are invalid
   */
  public static Optional<RedisCommand> parse(String name, List<Bytes> arguments, int database) {
    int count = arguments.size() - 1;
    if (count <= RedisLimits.KEYS_MAX || !(name.equals("del") || name.equals("unlink"))) {
      return Optional.empty();
    }
    if (count > RedisLimits.DELETED_KEYS_MAX) {
      throw Arguments.tooManyKeys(RedisLimits.DELETED_KEYS_MAX, count);
    }
    RedisSyntax.checkLength(arguments);
    List<Bytes> keys =
        Stream.generate(new Arguments(name, arguments, () -> 0)::key).limit(count).toList();
    return Optional.of(InDatabase.of(database, new RedisWrite.Delete(keys)));
  }

  /** Whether {@code command} may need pieces, which it cannot have in a bundle. */
  public static boolean is(RedisCommand command) {
    return keysOf(command).size() > PIECE_KEYS;
  }

  /** The error for {@code command} in a transaction, if it has too many keys for one. */
  public static Optional<RedisReply.Error> atomicRefusal(RedisCommand command) {
    int count = keysOf(command).size();
    return count > RedisLimits.KEYS_MAX
        ? Optional.of(Arguments.tooManyKeys(RedisLimits.KEYS_MAX, count).reply())
        : Optional.empty();
  }

  private static List<Bytes> keysOf(RedisCommand command) {
    return InDatabase.unwrap(command) instanceof RedisWrite.Delete delete
        ? delete.keys()
        : List.of();
  }

  CompletableFuture<Replicated<RedisReply>> run() {
    if (keys.size() > RedisLimits.KEYS_MAX) {
      return inPieces();
    }
    CompletableFuture<Replicated<RedisReply>> whole = send.apply(command, options);
    return whole.thenCompose(
        reply -> LimitErrors.is(LimitErrors.WORK, reply.value()) ? inPieces() : whole);
  }

  /** Only the first piece can fail in a way that leaves all as it was. */
  private CompletableFuture<Replicated<RedisReply>> inPieces() {
    CompletableFuture<Replicated<RedisReply>> first = sendPiece();
    return first.thenCompose(
        reply -> reply.value() instanceof RedisReply.Number && count(reply) ? rest() : first);
  }

  private CompletableFuture<Replicated<RedisReply>> rest() {
    return StepLoop.run(() -> sendPiece().thenApply(this::count))
        .handle((all, failure) -> {
          if (failure != null) {
            throw new OutcomeUnknownException(
                "only some keys may be deleted, repeat the command: "
                    + Futures.cause(failure).getMessage());
          }
          return new Replicated<>(new RedisReply.Number(deleted), -1, false);
        });
  }

  private CompletableFuture<Replicated<RedisReply>> sendPiece() {
    RedisCommand piece =
        new RedisWrite.Delete(keys.subList(done, Math.min(done + PIECE_KEYS, keys.size())));
    int database = command instanceof InDatabase wrapper ? wrapper.database() : 0;
    return send.apply(InDatabase.of(database, piece), options.until(Deadline.after(timeout)));
  }

  /** Returns whether keys are left. */
  private boolean count(Replicated<RedisReply> reply) {
    if (reply.value() instanceof RedisReply.Error error) {
      throw new OutcomeUnknownException(error.code());
    }
    deleted += ((RedisReply.Number) reply.value()).number();
    done += PIECE_KEYS;
    return done < keys.size();
  }
}
