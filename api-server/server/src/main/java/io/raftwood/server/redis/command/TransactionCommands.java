package io.raftwood.server.redis.command;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.user.Role;
import io.raftwood.memory.ByteBudget;
import io.raftwood.raft.transaction.Transaction;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisLimits;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.RedisTransaction.Watched;
import io.raftwood.redis.syntax.CommandSignature;
import io.raftwood.redis.syntax.RedisSyntax;
import io.raftwood.server.redis.command.TransactionRunner.Found;
import io.raftwood.server.redis.resp.ReplyWriter;
import io.raftwood.server.redis.resp.RespReply;
import io.raftwood.server.redis.session.LocalCommand;
import io.raftwood.server.redis.session.LocalCommand.Within;
import io.raftwood.server.redis.session.MultiState;
import io.raftwood.server.redis.session.OutputBufferAccount;
import io.raftwood.server.redis.session.ParsedRequest;
import io.raftwood.server.redis.session.Refusals;
import io.raftwood.server.redis.session.Session;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** {@code MULTI EXEC DISCARD WATCH UNWATCH}. */
public final class TransactionCommands {
  private static final RespReply OK = out -> out.reply(RedisReply.OK);

  /** The limit on a transaction's replies to commands about the connection or the node. */
  private static final int OWN_REPLIES_BYTES_MAX = 33 << 20;

  private final TransactionRunner caller;
  private final Statistics statistics;

  private TransactionCommands(TransactionRunner caller, Statistics statistics) {
    this.caller = caller;
    this.statistics = statistics;
  }

  /** Creates the commands; {@code caller} executes the queued requests. */
  public static List<LocalCommand> all(TransactionRunner caller, Statistics statistics) {
    TransactionCommands commands = new TransactionCommands(caller, statistics);
    return List.of(
        LocalCommand.of("multi", 1, TransactionCommands::begin).within(Within.AT_ONCE),
        new LocalCommand(LocalCommand.form("exec", 1), false, commands::execute)
            .within(Within.AT_ONCE),
        LocalCommand.of("discard", 1, TransactionCommands::discard).within(Within.AT_ONCE),
        new LocalCommand(new CommandSignature("watch", -2, false, 1, -1, 1), false, commands::watch)
            .within(Within.AT_ONCE),
        LocalCommand.of("unwatch", 1, TransactionCommands::unwatch));
  }

  private static RespReply begin(Session session, List<Bytes> arguments) {
    if (session.transaction().isOpen()) {
      throw LocalCommand.refused("MULTI calls can not be nested");
    }
    session.transaction().open();
    return OK;
  }

  private static RespReply discard(Session session, List<Bytes> arguments) {
    end(session, "DISCARD");
    return OK;
  }

  private static MultiState.Ended end(Session session, String command) {
    if (!session.transaction().isOpen()) {
      throw LocalCommand.refused(command + " without MULTI");
    }
    return session.transaction().end();
  }

  /** Queued in a transaction, {@code UNWATCH} runs after its end, and has nothing to do. */
  private static RespReply unwatch(Session session, List<Bytes> arguments) {
    session.transaction().end();
    return OK;
  }

  private CompletableFuture<RespReply> watch(Session session, List<Bytes> arguments) {
    MultiState transaction = session.transaction();
    if (transaction.isOpen()) {
      throw LocalCommand.refused("WATCH inside MULTI is not allowed");
    }
    if (!session.user().may(Role.READ)) {
      throw Refusals.forbidden(session.user(), "watch");
    }
    Refusals.requireDatabase(session.user(), session.database());
    transaction.beginWatch();
    List<Watched> keys =
        RedisSyntax.keys(arguments).stream()
            .map(key -> new Watched(session.database(), key))
            .toList();
    return caller
        .watch(session, keys)
        .thenApply(found -> {
          requireSuccess(found.revisions());
          return out -> out.reply(watch(transaction, keys, found));
        });
  }

  private RedisReply watch(MultiState transaction, List<Watched> keys, Found found) {
    Iterator<RedisReply> revisions = ((RedisReply.Array) found.revisions()).replies().iterator();
    for (Watched key : keys) {
      long revision = ((RedisReply.Number) revisions.next()).number();
      Optional<RedisReply.Error> error =
          revision == 0
              ? transaction.watchMissing(key, found.moments().get(key), caller.missing())
              : transaction.watch(key, revision);
      if (error.isPresent()) {
        return error.get();
      }
    }
    transaction.endWatch();
    return RedisReply.OK;
  }

  private CompletableFuture<RespReply> execute(Session session, List<Bytes> arguments) {
    MultiState.Ended ended = end(session, "EXEC");
    if (ended.refused()) {
      throw LocalCommand.refused("EXECABORT", "Transaction discarded because of previous errors.");
    }
    requireDatabases(session, ended);
    if (ended.unguarded()) {
      return CompletableFuture.completedFuture(ReplyWriter::noArray);
    }
    List<ParsedRequest> calls = resolve(session, ended.calls());
    reserve(session, calls);
    List<ParsedRequest> ofData = calls.stream().filter(call -> call.data().isPresent()).toList();
    // The user may have lost a role since the requests were queued.
    ofData.forEach(call -> requireData(session, call));
    if (ofData.isEmpty() && ended.watched().isEmpty()) {
      return CompletableFuture.completedFuture(
          replyToExec(statistics, session, calls, new RedisReply.Array(List.of())));
    }
    List<RedisCommand> data = ofData.stream().map(ParsedRequest::inTransaction).toList();
    return caller
        .askUnlessCreated(session, new RedisTransaction(ended.watched(), data), ended.missing())
        .thenApply(done -> replyToExec(statistics, session, calls, done));
  }

  private void requireData(Session session, ParsedRequest call) {
    try {
      Refusals.requireData(session.user(), call);
    } catch (RedisSyntaxException e) {
      AuditedCommand.refused(caller.shared().audit(), session, call, e.reply());
      throw e;
    }
  }

  /** The user may have lost a database since it was watched, or its {@code SELECT} was queued. */
  private static void requireDatabases(Session session, MultiState.Ended ended) {
    Stream.concat(
            ended.watched().keySet().stream().map(Watched::database),
            ended.calls().stream().flatMap(call -> call.selects().stream()))
        .forEach(database -> Refusals.requireDatabase(session.user(), database));
  }

  /**
   * Binds each request to the database selected at its position, and to a form that never waits.
   */
  private static List<ParsedRequest> resolve(Session session, List<ParsedRequest> calls) {
    Session scratch = session.scratch();
    List<ParsedRequest> resolved = new ArrayList<>(calls.size());
    for (ParsedRequest call : calls) {
      resolved.add(
          switch (call.name()) {
            case "select" -> call.with(decideSelect(scratch, call));
            case "client" -> TrackingCommands.inTransaction(session, call);
            case "info" -> call.with(KeyspaceInfo.without(call.own().orElseThrow()));
            case "wait", "waitaof" -> call.with(WaitCommand.atOnce(call.own().orElseThrow()));
            default -> call.in(scratch).atomic();
          });
    }
    return resolved;
  }

  /** Decides a {@code SELECT} once, so that its reply stays true if the user loses the database. */
  private static LocalCommand decideSelect(Session scratch, ParsedRequest call) {
    try {
      RespReply reply = call.own().orElseThrow().run(scratch, call.request().arguments()).join();
      int database = scratch.database();
      return LocalCommand.of(
          call.name(),
          2,
          (session, arguments) -> {
            session.select(database);
            return reply;
          });
    } catch (RedisSyntaxException e) {
      return LocalCommand.of(call.name(), 2, (session, arguments) -> out -> out.reply(e.reply()));
    }
  }

  /** Reserves memory for a transaction and its replies, or rejects it before execution. */
  private void reserve(Session session, List<ParsedRequest> calls) {
    long own = ownReplyBytes(session.scratch(), calls);
    boolean mixed =
        calls.stream().anyMatch(ParsedRequest::writes)
            && calls.stream().anyMatch(call -> call.data().isPresent() && call.reads());
    long unrefusable = own + (mixed ? Transaction.LARGE_RESULTS_BYTES_MAX : 0);
    OutputBufferAccount.requireCapacity(unrefusable, caller.shared().replies());
    long bytes = calls.stream().mapToLong(ParsedRequest::bytes).sum();
    // As for /txn: its steps and the transaction are encoded, and at apply both are decoded again.
    // Only the decoded form has the overhead of an object for each argument.
    long encoded = bytes > ByteBudget.SHORT_BYTES ? argumentBytes(calls) : 0;
    session.memory().reserveCopy(bytes + 2 * encoded);
    session.memory().reserveCopy(own);
  }

  private static long argumentBytes(List<ParsedRequest> calls) {
    return calls.stream()
        .mapToLong(call -> RedisLimits.callBytes(call.request().arguments()))
        .sum();
  }

  /** Small requests can have large replies, whose size only a trial run reveals. */
  private static long ownReplyBytes(Session scratch, List<ParsedRequest> calls) {
    long bytes = 0;
    for (ParsedRequest call : calls) {
      if (call.own().isPresent()) {
        ReplyWriter out = new ReplyWriter();
        out.use(scratch.protocol());
        replyOwn(scratch, call, out);
        bytes += out.length();
      }
      if (bytes > OWN_REPLIES_BYTES_MAX) {
        throw LocalCommand.refused(
            ("nothing was done: the replies of connection and server commands exceed %d bytes; split"
                    + " the transaction")
                .formatted(OWN_REPLIES_BYTES_MAX));
      }
    }
    return bytes;
  }

  private static RedisReply requireSuccess(RedisReply reply) {
    if (reply instanceof RedisReply.Error error) {
      throw new RedisSyntaxException(error);
    }
    return reply;
  }

  /**
   * The reply to {@code EXEC}, from the store's reply to the data commands among {@code calls}.
   * Connection commands are executed only here, on the connection's thread: they do not touch data.
   *
   * @throws RedisSyntaxException when the store has refused the transaction
   */
  public static RespReply replyToExec(
      Statistics statistics, Session session, List<ParsedRequest> calls, RedisReply done) {
    if (!(requireSuccess(done) instanceof RedisReply.Array ofData)) {
      return out -> out.reply(done);
    }
    return out -> {
      Iterator<RedisReply> next = ofData.replies().iterator();
      out.array(calls.size());
      for (ParsedRequest call : calls) {
        if (call.own().isPresent()) {
          replyOwn(session, call, out);
        } else if (call.refusal().isPresent()) {
          out.reply(call.refusal().get());
        } else {
          RedisReply reply = next.next();
          out.reply(reply);
          statistics.lookedUp(call.data().orElseThrow(), reply);
        }
      }
    };
  }

  /** The join does not block: commands that can be queued complete at once. */
  private static void replyOwn(Session session, ParsedRequest call, ReplyWriter out) {
    try {
      call.own().orElseThrow().run(session, call.request().arguments()).join().writeTo(out);
    } catch (RedisSyntaxException e) {
      out.reply(e.reply());
    }
  }
}
