package io.raftwood.redis.machine.key;

import static io.raftwood.redis.CommandFlag.DATABASE_ARGUMENT;
import static io.raftwood.redis.CommandFlag.DATABASE_OPTION;
import static io.raftwood.redis.CommandFlag.FILLS_QUEUE;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.EventName;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.object.Expiries;
import io.raftwood.kv.object.ExpiryTally;
import io.raftwood.kv.row.Databases;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.machine.command.StoredName;
import io.raftwood.redis.machine.command.StoredNames;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.CommandSignature;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Commands that reach more than one database. */
public final class DatabaseCommands {

  /** Logged as a generic command only between two databases; see {@link #parseCopy}. */
  private static final CommandSpec COPY =
      CommandSpec.of(new CommandSignature("copy", -3, true, 1, 2, 1), DatabaseCommands::copy)
          .with(FILLS_QUEUE, DATABASE_OPTION);

  public static final List<CommandSpec> ALL =
      List.of(
          COPY,
          CommandSpec.write("move", 3, DatabaseCommands::move)
              .with(FILLS_QUEUE, DATABASE_ARGUMENT));

  private static final RedisReply NO = new RedisReply.Number(0);
  private static final RedisReply YES = new RedisReply.Number(1);

  private DatabaseCommands() {}

  /** The arguments of {@code COPY}; {@code target} is the database to copy to. */
  private record CopyArguments(RedisWrite.Copy command, int target) {
    static CopyArguments read(Arguments arguments, int selected) {
      Bytes from = arguments.key();
      Bytes to = arguments.key();
      boolean replace = false;
      int target = selected;
      while (arguments.hasNext()) {
        switch (arguments.option()) {
          case "replace" -> replace = true;
          case "db" -> target = Arguments.database(arguments.any());
          default -> throw arguments.syntaxError();
        }
      }
      if (from.equals(to) && target == selected) {
        throw sameObjects();
      }
      return new CopyArguments(new RedisWrite.Copy(from, to, replace), target);
    }
  }

  private static RedisSyntaxException sameObjects() {
    return RedisSyntaxException.of("source and destination objects are the same");
  }

  /**
   * Like {@link CommandSpec#parse}, but a copy within one database is a record, as below level 6.
   */
  public static RedisCommand parseCopy(List<Bytes> arguments, int selected) {
    RedisCommand generic = COPY.parse(arguments);
    CopyArguments copy =
        CopyArguments.read(new Arguments(COPY.form().name(), arguments, () -> 0), selected);
    return copy.target() == selected ? copy.command() : generic;
  }

  private static RedisReply copy(CommandContext context, Arguments arguments) {
    CopyArguments copy = CopyArguments.read(arguments, context.database());
    context.requireAllowed(copy.target());
    if (copy.target() == context.database()) {
      return context.execute(copy.command());
    }
    StoredName source = new StoredName(context.stored().context(), copy.command().from());
    StoredNames target = context.stored(copy.target());
    if (!copy(source, target, copy.command())) {
      return NO;
    }
    source.report(EventName.COPY_TO, target.context(), copy.command().to());
    return YES;
  }

  private static boolean copy(StoredName source, StoredNames target, RedisWrite.Copy command) {
    boolean copies =
        source.exists()
            && (command.replace() || !target.found().findWithoutValue(command.to()).exists());
    if (copies) {
      source.copy(target.context(), command.to());
    }
    return copies;
  }

  private static RedisReply move(CommandContext context, Arguments arguments) {
    Bytes key = arguments.key();
    int target = Arguments.database(arguments.any());
    context.requireAllowed(target);
    if (target == context.database()) {
      throw sameObjects();
    }
    StoredName source = new StoredName(context.stored().context(), key);
    if (!copy(source, context.stored(target), new RedisWrite.Copy(key, key, false))) {
      return NO;
    }
    source.remove(EventName.MOVE_FROM);
    source.report(EventName.MOVE_TO, context.stored(target).context(), key);
    return YES;
  }

  /** The lag of the purge in each database, in milliseconds. */
  public static RedisReply purgeLags(QueryContext context) {
    List<RedisReply> lags =
        new ArrayList<>(Collections.nCopies(KvLimits.DATABASES, new RedisReply.Number(0)));
    long now = context.clock().nowMillis();
    for (int database : Databases.used(context.view())) {
      lags.set(database, new RedisReply.Number(Expiries.lagMillis(database, context.view(), now)));
    }
    return new RedisReply.Array(lags);
  }

  /** One group's part of {@link io.raftwood.redis.RedisListing.Sizes}. */
  public static RedisReply sizes(QueryContext context, ExpiryTally expiries) {
    List<RedisReply> numbers = new ArrayList<>();
    for (int database = 0; database < KvLimits.DATABASES; database++) {
      long size = Databases.size(database, context.view());
      long expiring = size == 0 ? 0 : expiries.count(database, context, size);
      numbers.add(new RedisReply.Number(size));
      numbers.add(new RedisReply.Number(expiring));
    }
    return new RedisReply.Array(numbers);
  }
}
