package io.raftwood.server.redis.command;

import io.raftwood.bytes.Bytes;
import io.raftwood.concurrent.Futures;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.raft.FlushReport;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.ReplicationException;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisListing;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.script.Library;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.server.client.AuditEvent;
import io.raftwood.server.client.AuditLog;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.PositionsBefore;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.client.port.SharedContext;
import io.raftwood.server.redis.session.ParsedRequest;
import io.raftwood.server.redis.session.Session;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A command that may flush or changes libraries, or {@code SYNC}, for the {@link AuditLog}. The
 * groups report what they have flushed. Where they have not, the command and its reply tell. For
 * one thread at a time.
 */
public final class AuditedCommand {
  private static final String OK = Outcome.OK.token();
  private static final String UNKNOWN = Outcome.OUTCOME_UNKNOWN.token();
  private static final String PARTIAL = Outcome.PARTIAL.token();
  private static final String REFUSED = "refused";
  private static final String SYNC = "sync";
  private static final Map<String, Outcome> DENIALS =
      Map.of("NOAUTH", Outcome.UNAUTHORIZED, "NOPERM", Outcome.FORBIDDEN);
  private static final Pattern FLUSH = Pattern.compile("flush(db|all)", Pattern.CASE_INSENSITIVE);

  /** Bounds the search for {@link #FLUSH}, which an I/O thread does. */
  private static final int SEARCHED_BYTES = 16 << 10;

  private final AuditLog log;
  private final Session session;
  private final String name;
  private final PositionsBefore before = new PositionsBefore();
  private int flushed;
  private int refused;

  private AuditedCommand(AuditLog log, Session session, String name) {
    this.log = log;
    this.session = session;
    this.name = name;
  }

  /**
   * Has {@code store} run {@code command}, which the client calls {@code name}, and logs its
   * flushes.
   */
  public static CompletableFuture<Replicated<RedisReply>> run(
      AuditLog log,
      Session session,
      String name,
      RedisCommand command,
      RequestOptions options,
      Function<RequestOptions, CompletableFuture<Replicated<RedisReply>>> store) {
    if (!isAudited(command)) {
      return store.apply(options);
    }
    AuditedCommand audited = new AuditedCommand(log, session, name);
    return store
        .apply(options.withFlushes(audited::reported))
        .whenComplete((done, failure) -> {
          if (failure == null) {
            audited.replied(command, done.value());
          } else {
            audited.failed(command, Futures.cause(failure));
          }
        });
  }

  /** Logs {@code call} if it is audited; its connection has refused it with {@code error}. */
  public static void refused(AuditLog log, Session session, ParsedRequest call, RedisReply error) {
    if (call.name().equals(SYNC)) {
      new AuditedCommand(log, session, SYNC).add(SYNC, "", outcome(error), "");
    } else if (call.data().filter(AuditedCommand::isAudited).isPresent()) {
      int selected =
          session.transaction().isOpen()
              ? session.transaction().selected().orElse(call.database())
              : call.database();
      new AuditedCommand(log, session, call.name())
          .logIntent(call.in(selected).data().orElseThrow(), outcome(error));
    }
  }

  /** Logs any {@code call} whose {@code error} denies access, unless {@link #refused} has. */
  public static void denied(
      SharedContext shared, Session session, ParsedRequest call, RedisReply.Error error) {
    if (error.code().equals(LoginCommands.WRONG.code())
        && LoginCommands.NAMES.contains(call.name())) {
      String user = shared.access().loggable(LoginCommands.claimedUser(session, call));
      Outcome outcome =
          error.equals(LoginCommands.WRONG) ? Outcome.UNAUTHORIZED : Outcome.PASSWORD_DELAYED;
      shared.audit().add(AuditEvent.failedLogin(user, session.client(), outcome));
    } else if (DENIALS.containsKey(error.code()) && !hasOwnLine(call)) {
      Outcome outcome = DENIALS.get(error.code());
      shared
          .audit()
          .add(AuditEvent.denied(userOf(session), session.client(), call.name(), outcome));
    }
  }

  private static boolean hasOwnLine(ParsedRequest call) {
    return call.name().equals(SYNC)
        || call.data().filter(AuditedCommand::isAudited).isPresent()
            && !call.has(CommandFlag.SCRIPT);
  }

  /** Logs an admitted {@code SYNC}, when told on any thread whether its file is being sent. */
  static Consumer<Boolean> sync(AuditLog log, Session session) {
    String user = userOf(session);
    return sent ->
        log.add(new AuditEvent(user, session.client(), SYNC, "", sent ? OK : REFUSED, !sent, ""));
  }

  /** The login outlasts a user who is removed meanwhile. */
  private static String userOf(Session session) {
    return session.user().login().map(login -> login.user().name()).orElse("");
  }

  private static boolean isAudited(RedisCommand command) {
    if (command instanceof RedisTransaction transaction) {
      return transaction.calls().stream().anyMatch(AuditedCommand::isAudited);
    }
    return command.writes()
        && (command instanceof RedisListing
            || command.has(CommandFlag.SCRIPT)
            || command.has(CommandFlag.ALL_KEYS)
            || command.has(CommandFlag.CHANGES_LIBRARIES)
            || command.has(CommandFlag.ADMIN));
  }

  private static List<RedisCommand> calls(RedisCommand command) {
    return command instanceof RedisTransaction transaction ? transaction.calls() : List.of(command);
  }

  private void reported(String group, FlushReport report) {
    flushed |= report.flushed();
    refused |= report.refused();
    before.add(group, report.index());
  }

  private void replied(RedisCommand command, RedisReply reply) {
    if (flushed != 0) {

      logFlush(
          new DatabaseSet(flushed),
          command instanceof RedisListing ? outcome(reply) : OK,
          before.toString());
    }
    if (refused != 0) {
      logFlush(new DatabaseSet(refused), REFUSED, "");
    }
    List<RedisCommand> calls = calls(command);
    for (int i = 0; i < calls.size(); i++) {
      RedisCommand call = calls.get(i);
      boolean unreported = (flushed | refused) == 0 || call.has(CommandFlag.ALL_GROUPS);
      if (unreported && isAudited(call) && !call.has(CommandFlag.SCRIPT)) {
        logIntent(
            call, outcome(reply instanceof RedisReply.Array all ? all.replies().get(i) : reply));
      }
    }
  }

  private void failed(RedisCommand command, Throwable cause) {
    boolean didNothing =
        cause instanceof RequestRefusedException
            || cause instanceof ReplicationException known && known.certainlyNotApplied();
    for (RedisCommand call : calls(command)) {
      // A script that has failed with its bundle is sent again.
      if (isAudited(call) && !(didNothing && call.has(CommandFlag.SCRIPT))) {
        logIntent(call, didNothing ? REFUSED : UNKNOWN);
      }
    }
  }

  private static String outcome(RedisReply reply) {
    if (!(reply instanceof RedisReply.Error error)) {
      // FUNCTION LOAD replies with a name.
      return reply.equals(RedisReply.OK) || reply instanceof RedisReply.Bulk ? OK : REFUSED;
    }
    if (DENIALS.containsKey(error.code())) {
      return DENIALS.get(error.code()).token();
    }
    return error.message().startsWith(RedisErrors.partialFlush("").message()) ? PARTIAL : REFUSED;
  }

  /** Logs the flush that {@code call} names; a script names it in its text. */
  private void logIntent(RedisCommand call, String outcome) {
    if (call instanceof RedisListing listing) {
      int selected = listing instanceof RedisListing.Of of ? of.database() : 0;
      logFlush(listing.flushesAll() ? DatabaseSet.ALL : DatabaseSet.of(selected), outcome, "");
    } else if (call.has(CommandFlag.ADMIN)) {
      add("script-flush", "", outcome, "");
    } else if (call.has(CommandFlag.CHANGES_LIBRARIES)) {
      logLibraries(((GenericCommand) call).invocation().arguments(), outcome);
    } else {
      Invocation invocation = ((GenericCommand) call).invocation();
      Bytes text = invocation.arguments().get(call.has(CommandFlag.SCRIPT) ? 1 : 0);
      Matcher flush =
          FLUSH.matcher(text.slice(0, Math.min(text.length(), SEARCHED_BYTES)).toUtf8());
      if (flush.find()) {
        boolean all = flush.group(1).equalsIgnoreCase("all");
        logFlush(all ? DatabaseSet.ALL : DatabaseSet.of(invocation.database()), outcome, "");
      }
    }
  }

  private void logLibraries(List<Bytes> arguments, String outcome) {
    String subcommand = Arguments.lower(arguments.get(1));
    Bytes last = arguments.getLast();
    String details =
        switch (subcommand) {
          case "load" -> AuditEvent.field("library", Bytes.utf8(Library.nameOf(last)));
          case "delete" -> AuditEvent.field("library", last);
          default -> "";
        };
    add("function-" + subcommand, details, outcome, "");
  }

  private void logFlush(DatabaseSet databases, String outcome, String positions) {
    add("flush", " databases=" + databases + " command=" + name, outcome, positions);
  }

  private void add(String action, String details, String outcome, String positions) {
    String user = userOf(session);
    boolean didNothing = !List.of(OK, PARTIAL, UNKNOWN).contains(outcome);
    log.add(
        new AuditEvent(user, session.client(), action, details, outcome, didNothing, positions));
  }
}
