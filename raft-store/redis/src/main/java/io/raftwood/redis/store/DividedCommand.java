package io.raftwood.redis.store;

import io.raftwood.bytes.Bytes;
import io.raftwood.concurrent.Futures;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.failure.OutcomeUnknownException;
import io.raftwood.raft.failure.ReplicationException;
import io.raftwood.raft.transaction.Transaction;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.Footprint;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.InDatabase;
import io.raftwood.redis.LimitErrors;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisLimits;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.Wakeups;
import io.raftwood.redis.codec.RedisReplyCodec;
import io.raftwood.slot.DatabaseKey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** A command whose keys lie in several groups, run as one part for each group. Used once. */
final class DividedCommand {
  private final RedisCommand command;
  private final List<Part> parts = new ArrayList<>();
  private final List<RedisReply> replies = new ArrayList<>();
  private Optional<CompletableFuture<Replicated<RedisReply>>> failed = Optional.empty();
  private String why = "";
  private boolean maybeApplied;
  private long bytes;

  /**
   * One group's part of the command, and the {@code positions} of its keys or calls in the whole.
   */
  private record Part(RedisCommand command, List<Integer> positions) {}

  private DividedCommand(RedisCommand command, Collection<List<Integer>> byGroup) {
    this.command = command;
    byGroup.forEach(positions -> parts.add(new Part(part(command, positions), positions)));
  }

  /** Whether {@code command} may be divided; {@code writes} allows that for MSET and MULTI. */
  static boolean isDivisible(RedisCommand command, boolean writes) {
    RedisCommand plain = InDatabase.unwrap(command);
    if (plain instanceof RedisTransaction transaction) {
      return writes
          && transaction.watched().isEmpty()
          && transaction.calls().stream()
              .noneMatch(
                  call -> call.has(CommandFlag.ALL_GROUPS) || call.has(CommandFlag.ALL_KEYS));
    }
    if (plain instanceof RedisWrite.SetMany many) {
      return writes && !many.ifNoneExists();
    }
    return plain instanceof RedisRead.GetMany
        || plain.has(CommandFlag.READS_EACH_KEY)
        || plain instanceof RedisRead.Exists
        || plain instanceof RedisWrite.Delete;
  }

  /** Divides a divisible command; empty if one call of a transaction spans groups. */
  static Optional<DividedCommand> of(RedisCommand command, KeyRoute route) {
    List<DatabaseKey> keys = route.footprint().keys();
    List<List<DatabaseKey>> items =
        command instanceof RedisTransaction transaction
            ? transaction.calls().stream().map(call -> Footprint.of(call).keys()).toList()
            : keys.stream().map(List::of).toList();
    Map<Integer, List<Integer>> byGroup = new LinkedHashMap<>();
    for (int i = 0; i < items.size(); i++) {
      List<DatabaseKey> own = items.get(i);
      int group = route.groupOf((own.isEmpty() ? keys : own).get(0));
      if (own.size() > 1 && own.stream().anyMatch(key -> route.groupOf(key) != group)) {
        return Optional.empty();
      }
      byGroup.computeIfAbsent(group, unused -> new ArrayList<>()).add(i);
    }
    return Optional.of(
        new DividedCommand(
            command,
            command instanceof RedisTransaction transaction
                ? wakingLast(transaction.calls(), byGroup.values())
                : byGroup.values()));
  }

  /**
   * Orders the parts by their last call that can wake a client; the last part gets the messages.
   */
  private static List<List<Integer>> wakingLast(
      List<RedisCommand> calls, Collection<List<Integer>> byGroup) {
    List<Integer> messages = new ArrayList<>();
    NavigableMap<Integer, List<Integer>> ordered = new TreeMap<>();
    for (List<Integer> positions : byGroup) {
      List<Integer> kept = new ArrayList<>();
      int rank = positions.get(0) - calls.size();
      for (int at : positions) {
        if (calls.get(at).has(CommandFlag.PUBLISHES)) {
          messages.add(at);
        } else {
          kept.add(at);
          rank = Wakeups.kindOf(calls.get(at)).isPresent() ? at : rank;
        }
      }
      ordered.put(rank, kept);
    }
    List<Integer> last = ordered.lastEntry().getValue();
    last.addAll(messages);
    Collections.sort(last);
    return List.copyOf(ordered.values());
  }

  private static RedisCommand part(RedisCommand whole, List<Integer> positions) {
    if (whole instanceof InDatabase wrapper) {
      return new InDatabase(wrapper.database(), part(wrapper.command(), positions));
    }
    if (whole instanceof RedisTransaction transaction) {
      return new RedisTransaction(Map.of(), pick(transaction.calls(), positions));
    }
    if (whole instanceof RedisWrite.SetMany many) {
      return new RedisWrite.SetMany(pick(many.pairs(), positions), false);
    }
    List<Bytes> keys = pick(RedisTransaction.keys(whole), positions);
    if (whole instanceof GenericCommand generic) {
      List<Bytes> all = generic.invocation().arguments();
      List<Bytes> arguments = new ArrayList<>(List.of(all.get(0), all.getLast()));
      arguments.addAll(1, keys);
      return new GenericCommand(
          generic.invocation().withArguments(arguments), keys, generic.flags());
    }
    if (whole instanceof RedisWrite.Delete delete) {
      return new RedisWrite.Delete(keys, delete.flush());
    }
    return whole instanceof RedisRead.GetMany
        ? new RedisRead.GetMany(keys)
        : new RedisRead.Exists(keys);
  }

  private static <T> List<T> pick(List<T> all, List<Integer> positions) {
    return positions.stream().map(all::get).toList();
  }

  /** Runs the parts. Those that return values go one after another, which bounds their memory. */
  CompletableFuture<Replicated<RedisReply>> run(
      Function<RedisCommand, CompletableFuture<Replicated<RedisReply>>> send) {
    boolean returnsValues =
        command instanceof RedisTransaction
            || command.has(CommandFlag.READS_EACH_KEY)
            || InDatabase.unwrap(command) instanceof RedisRead.GetMany;
    CompletableFuture<Void> last = CompletableFuture.completedFuture(null);
    for (Part part : parts) {
      if (returnsValues) {
        last =
            last.thenCompose(before ->
                failed.isPresent()
                    ? CompletableFuture.completedFuture(null)
                    : collect(part, send.apply(part.command())));
      } else {
        CompletableFuture<Replicated<RedisReply>> sent = send.apply(part.command());
        last = last.thenCompose(before -> collect(part, sent));
      }
    }
    return last.thenCompose(all -> result());
  }

  private CompletableFuture<Void> collect(
      Part part, CompletableFuture<Replicated<RedisReply>> sent) {
    return sent.handle((done, failure) -> {
      if (failure != null) {
        Throwable cause = Futures.cause(failure);
        maybeApplied |=
            part.command().writes()
                && !(cause instanceof ReplicationException known && known.certainlyNotApplied());
        fail(sent, cause.getMessage());
      } else if (done.value() instanceof RedisReply.Error error) {
        fail(sent, error.code());
      } else {
        maybeApplied |= part.command().writes();
        add(done.value());
      }
      return null;
    });
  }

  private void add(RedisReply reply) {
    replies.add(reply);
    bytes += length(reply);
    if (command instanceof RedisTransaction && bytes > Transaction.LARGE_RESULTS_BYTES_MAX) {
      fail(ReplicatedRedisStore.replied(RedisErrors.TRANSACTION_SIZE), "the replies are too long");
    } else if (bytes > RedisLimits.REPLY_BYTES_MAX) {
      fail(ReplicatedRedisStore.replied(LimitErrors.VALUES), "the values are too long");
    }
  }

  private long length(RedisReply reply) {
    if (command instanceof RedisTransaction) {
      return RedisReplyCodec.length(reply);
    }
    if (reply instanceof RedisReply.Array array) {
      return array.replies().stream().mapToLong(this::length).sum();
    }
    return reply instanceof RedisReply.Bulk bulk ? bulk.value().length() : 0;
  }

  private void fail(CompletableFuture<Replicated<RedisReply>> outcome, String reason) {
    failed = Optional.of(outcome);
    why = reason;
  }

  private CompletableFuture<Replicated<RedisReply>> result() {
    if (failed.isPresent() && maybeApplied) {
      throw new OutcomeUnknownException(
          "the command may have been applied in only some groups: " + why);
    }
    return failed.orElseGet(() -> ReplicatedRedisStore.replied(merged()));
  }

  private RedisReply merged() {
    if (replies.get(0) instanceof RedisReply.Number) {
      return new RedisReply.Number(
          replies.stream().mapToLong(reply -> ((RedisReply.Number) reply).number()).sum());
    }
    if (!(replies.get(0) instanceof RedisReply.Array)) {
      return RedisReply.OK;
    }
    RedisReply[] all =
        new RedisReply[parts.stream().mapToInt(part -> part.positions().size()).sum()];
    for (int i = 0; i < parts.size(); i++) {
      Iterator<RedisReply> next = ((RedisReply.Array) replies.get(i)).replies().iterator();
      parts.get(i).positions().forEach(position -> all[position] = next.next());
    }
    return new RedisReply.Array(List.of(all));
  }
}
