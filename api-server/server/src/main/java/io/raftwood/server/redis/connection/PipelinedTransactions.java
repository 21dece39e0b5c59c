package io.raftwood.server.redis.connection;

import io.raftwood.raft.Bundle;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.entry.BundleCodec;
import io.raftwood.raft.transaction.Transaction;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.server.redis.command.TransactionCommands;
import io.raftwood.server.redis.session.ParsedRequest;
import io.raftwood.server.redis.session.Refusals;
import io.raftwood.server.redis.session.Session;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Sends consecutive transactions of a pipeline as one bundle, so that they share a log entry. Each
 * keeps its own limits, retry key and reply. Only those qualify that write to one group, and have
 * nothing but data commands which their user may run. Any other takes the usual way, request by
 * request, and so does one that did nothing because of its bundle. Confined to the connection's I/O
 * thread.
 */
final class PipelinedTransactions {
  /** Each borrows one of the node's retry keys. */
  private static final int TRANSACTIONS_MAX = 32;

  /** What the results of one log entry may take. */
  private static final long REPLIES_BYTES = 2L * Transaction.LARGE_RESULTS_BYTES_MAX;

  private final RedisContext context;
  private final Session session;
  private final Pipeline waiting;
  private final PendingResult result;
  private final ReplySender sender;
  private final DataRequests data;

  /** The transactions that have their outcomes, by the number of their {@code MULTI}. */
  private final Map<Long, Sent> finished = new HashMap<>();

  /** The requests up to this number were part of a bundle. */
  private long bundledUpTo;

  private record Sent(
      RedisTransaction transaction, CompletableFuture<Replicated<RedisReply>> reply) {}

  PipelinedTransactions(
      Pipeline waiting, PendingResult result, ReplySender sender, DataRequests data) {
    this.context = sender.context();
    this.session = sender.session();
    this.waiting = waiting;
    this.result = result;
    this.sender = sender;
    this.data = data;
  }

  /** The transactions that begin with {@code first}, if there are several. They stay queued. */
  List<RedisTransaction> peek(ParsedRequest first) {
    boolean begins =
        is("multi", first)
            && waiting.taken() > bundledUpTo
            && session.transaction().isBlank()
            && session.user().isAdmitted()
            && !session.tracking().isMarked()
            && context.shared().replies().hasCapacity(REPLIES_BYTES);
    if (!begins) {
      return List.of();
    }
    Parser parser = new Parser();
    waiting.peekWhile(first, parser::takes);
    return parser.complete.size() > 1 ? parser.complete : List.of();
  }

  private static boolean is(String name, ParsedRequest call) {
    return call.name().equals(name)
        && call.own().isPresent()
        && call.request().arguments().size() == 1;
  }

  /** Reads the requests that follow a {@code MULTI}. */
  private final class Parser {
    final List<RedisTransaction> complete = new ArrayList<>();
    private final List<RedisCommand> calls = new ArrayList<>();
    private boolean open = true;
    private int requests;

    boolean takes(ParsedRequest call) {
      if (++requests > BundleCodec.COMMANDS_MAX || complete.size() == TRANSACTIONS_MAX) {
        return false;
      }
      if (!open) {
        open = true;
        return is("multi", call);
      }
      if (!is("exec", call)) {
        return qualifies(call) && calls.add(call.data().orElseThrow());
      }
      RedisTransaction transaction = new RedisTransaction(Map.of(), calls);
      calls.clear();
      open = false;
      return transaction.writes() && complete.add(transaction);
    }

    private boolean qualifies(ParsedRequest call) {
      return call.data().isPresent()
          && !call.isAlone()
          && !call.has(CommandFlag.ALL_KEYS)
          && Refusals.isAllowed(session.user(), call);
    }
  }

  /** Sends the {@code transactions} of {@link #peek}, and replies to them. */
  void run(ParsedRequest first, List<RedisTransaction> transactions) {
    Bundle bundle = context.backend().bundles().get();
    RequestOptions options = context.shared().options(session.executor(), Optional.of(bundle));
    Map<Long, Sent> sent = new LinkedHashMap<>();
    long number = waiting.taken();
    bundledUpTo = number;
    for (RedisTransaction transaction : transactions) {
      // Of no common kind, so that none overtakes another in a second group.
      bundle.orderNext(Optional.of(number));
      CompletableFuture<Replicated<RedisReply>> reply = data.execute("exec", transaction, options);
      if (BundleRules.isLeftOut(reply)) {
        break;
      }
      sent.put(number, new Sent(transaction, reply));
      bundledUpTo = number;
      number += transaction.calls().size() + 2;
    }
    CompletableFuture<Void> all =
        data.send(
            bundle,
            sent.values().stream().<RedisCommand>map(Sent::transaction).toList(),
            sent.values().stream().map(Sent::reply).toList());
    result.await(
        all,
        () -> {
          sent.values().removeIf(one -> BundleRules.areToBlame(true, one.reply()));
          finished.putAll(sent);
          if (!reply(first)) {
            waiting.putBack(first);
          }
        });
  }

  /**
   * If {@code taken} begins a transaction that has its outcome, replies to all its requests, and to
   * those of the following such transactions.
   */
  boolean reply(ParsedRequest taken) {
    if (finished.isEmpty() || !finished.containsKey(waiting.taken())) {
      return false;
    }
    reply(taken, finished.remove(waiting.taken()));
    while (finished.containsKey(waiting.taken() + 1)) {
      ParsedRequest multi = waiting.take();
      reply(multi, finished.remove(waiting.taken()));
    }
    return true;
  }

  private void reply(ParsedRequest multi, Sent sent) {
    sender.send(multi, RedisReply.OK);
    List<ParsedRequest> calls = new ArrayList<>();
    for (int i = 0; i < sent.transaction().calls().size(); i++) {
      ParsedRequest call = waiting.take();
      calls.add(call);
      sender.queued(call);
      session.memory().release(call.request().granted());
    }
    session.node().count(context.backend().crossings(), "multi", sent.transaction());
    sender.sendLocal(
        List.of(waiting.take()),
        sent.reply()
            .thenApply(done ->
                TransactionCommands.replyToExec(
                    context.metrics().statistics(), session, calls, done.value())));
  }
}
