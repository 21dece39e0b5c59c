package io.raftwood.redis.machine.script;

import io.raftwood.bytes.Bytes;
import io.raftwood.level.LevelLimits;
import io.raftwood.lua.Budget;
import io.raftwood.lua.LimitExceededException;
import io.raftwood.memory.MemoryMeter;
import io.raftwood.raft.TransactionMemory;
import io.raftwood.raft.WorkAccount;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.LimitErrors;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisLimits;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.machine.command.AbortedException;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.machine.command.RefusedException;
import io.raftwood.redis.script.ReplyTooLongException;
import io.raftwood.redis.script.Script;
import io.raftwood.redis.script.ScriptCache;
import io.raftwood.redis.script.ScriptRun;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.CommandSignature;
import io.raftwood.redis.syntax.Replay;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** {@code EVAL} and its variants, and the subcommands of {@code SCRIPT} that concern the rows. */
public final class ScriptingCommands {
  public static final List<CommandSpec> ALL =
      List.of(
          evaluating("eval", true, false),
          evaluating("evalsha", true, true),
          evaluating("eval_ro", false, false),
          evaluating("evalsha_ro", false, true),
          inAllGroups("script|exists", -3, false, ScriptingCommands::exists)
              .with(CommandFlag.PREPARES_SCRIPT),
          // Texts are bounded, and a client may need its script to release a lock.
          inAllGroups("script|load", 3, true, ScriptingCommands::load)
              .with(CommandFlag.ALLOWED_WHEN_FULL, CommandFlag.PREPARES_SCRIPT)
              .withKeys(ScriptingCommands::checkLoad),
          inAllGroups("script|flush", -2, true, ScriptingCommands::flush)
              .with(CommandFlag.ALLOWED_WHEN_FULL, CommandFlag.ADMIN));

  static final RedisReply WRITE_FLAG =
      RedisReply.Error.of("Can not execute a script with write flag using *_ro command.");

  private static final ScriptCache COMPILED = new ScriptCache();
  private static final int SHA_DIGITS = 40;

  /** The position of the first key, after name, script and number of keys. */
  private static final int FIRST_KEY = 3;

  /** With the overhead of a few elements, so that the largest value can be returned. */
  private static final long MAX_REPLY_BYTES = RedisLimits.REPLY_BYTES_MAX + 4096L;

  private static final long BRIEF_STEPS = 20_000;
  private static final long BRIEF_BYTES = 1 << 20;

  // Prices in steps of the work account.
  private static final int WORK_PER_RUN = 256;
  private static final int WORK_PER_SOURCE_BYTE = 8;
  private static final int ALLOCATED_BYTES_PER_WORK = 8;

  /** Runs a script or a function. */
  @FunctionalInterface
  interface Body {
    RedisReply run(ScriptRun run, List<Bytes> keys, List<Bytes> arguments);
  }

  private ScriptingCommands() {}

  public static long compiledBytes() {
    return COMPILED.bytes();
  }

  private static CommandSpec evaluating(String name, boolean writes, boolean bySha) {
    return running(
            name, writes, (context, arguments) -> evaluate(context, arguments, writes, bySha))
        .withKeys(arguments -> keys(arguments, bySha));
  }

  /** A command whose arguments are what it runs, the number of keys, those keys and the rest. */
  static CommandSpec running(String name, boolean writes, CommandSpec.Implementation code) {
    CommandSpec spec =
        CommandSpec.of(new CommandSignature(name, -3, writes, 0, 0, 0, 2), code)
            .with(CommandFlag.SCRIPT, CommandFlag.NO_SCRIPT, CommandFlag.UNDECLARED_KEYS);
    return writes ? spec.with(CommandFlag.RETURNS_DATA).replayed(Replay.TIMED) : spec;
  }

  private static CommandSpec inAllGroups(
      String name, int arity, boolean writes, CommandSpec.Implementation implementation) {
    return CommandSpec.of(new CommandSignature(name, arity, writes, 0, 0, 0), implementation)
        .with(CommandFlag.ALL_GROUPS, CommandFlag.NO_SCRIPT, CommandFlag.NO_DATABASE);
  }

  private static List<Bytes> keys(List<Bytes> arguments, boolean bySha) {
    if (bySha && arguments.get(1).length() != SHA_DIGITS) {
      throw new RedisSyntaxException(RedisErrors.NO_SCRIPT);
    }
    requireShort(arguments.get(1));
    return declaredKeys(arguments);
  }

  /** Libraries pass an empty string for a key that they do not need: it has no group. */
  static List<Bytes> declaredKeys(List<Bytes> arguments) {
    int count = keyCount(arguments.get(2), arguments.size() - FIRST_KEY);
    List<Bytes> keys = new ArrayList<>(arguments.subList(FIRST_KEY, FIRST_KEY + count));
    keys.removeIf(Bytes::isEmpty);
    return keys;
  }

  private static List<Bytes> checkLoad(List<Bytes> arguments) {
    requireShort(arguments.get(2));
    return List.of();
  }

  private static void requireShort(Bytes text) {
    if (text.length() > Script.MAX_BYTES) {
      throw RedisSyntaxException.of(
          "a script has at most " + Script.MAX_BYTES + " bytes, not " + text.length());
    }
  }

  private static int keyCount(Bytes argument, int following) {
    long count = Arguments.number(argument);
    if (count > following) {
      throw RedisSyntaxException.of("Number of keys can't be greater than number of args");
    }
    if (count < 0) {
      throw RedisSyntaxException.of("Number of keys can't be negative");
    }
    Arguments.requireKeys((int) count);
    return (int) count;
  }

  private static RedisReply evaluate(
      CommandContext context, Arguments arguments, boolean writes, boolean bySha) {
    Script script =
        bySha
            ? stored(context, arguments.any(), writes)
            : compile(context, arguments.any(), writes);
    if (!writes && script.access() == Script.Access.WRITES) {
      return WRITE_FLAG;
    }
    return run(
        context,
        arguments,
        writes && script.access() != Script.Access.READ_ONLY,
        (run, keys, rest) -> run.run(script, keys, rest, context.seed()));
  }

  /**
   * Runs {@code body} within the limits of scripts; {@code arguments} are at the number of keys.
   */
  static RedisReply run(CommandContext context, Arguments arguments, boolean mayWrite, Body body) {
    int keys = keyCount(arguments.any(), arguments.left());
    List<Bytes> rest = arguments.rest();
    boolean brief = context.mode() == Invocation.Mode.BRIEF;
    Budget budget = budget(context, LevelLimits.of(context.level()), brief);
    ScriptRun run =
        new ScriptRun(
            new ScriptCalls(context, mayWrite), budget, brief ? BRIEF_BYTES : MAX_REPLY_BYTES);
    try {
      return body.run(run, rest.subList(0, keys), rest.subList(keys, rest.size()));
    } catch (LimitExceededException e) {
      throw new AbortedException(brief ? RedisErrors.LONG : limitError(e));
    } catch (ReplyTooLongException e) {
      throw new AbortedException(brief ? RedisErrors.LONG : LimitErrors.SCRIPT_SIZE);
    } finally {
      charge(context, budget);
    }
  }

  /** One charge: if it exceeds the limit, the entry's budget still has to get all of it. */
  static void charge(CommandContext context, Budget spent) {
    long stepWork = LevelLimits.of(context.level()).scriptStepWork();
    context
        .account()
        .steps(
            spent.steps() * stepWork / WorkAccount.STEP_BYTES
                + spent.bytes() / ALLOCATED_BYTES_PER_WORK);
  }

  static void chargeCompiling(CommandContext context, long sourceBytes) {
    context.account().steps(WORK_PER_RUN + sourceBytes * WORK_PER_SOURCE_BYTE);
  }

  /** A script at its own limits stays within the account, so that its reply names the limit. */
  private static Budget budget(CommandContext context, LevelLimits limits, boolean brief) {
    Budget budget;
    if (brief) {
      budget = new Budget(BRIEF_STEPS, BRIEF_BYTES);
    } else if (limits.limitsMemory()) {
      long steps = context.account().limit() / 2 / limits.scriptStepWork();
      budget = new Budget(steps, Budget.MAX_BYTES).collecting();
    } else {
      budget = Budget.standard();
    }
    return budget.reserving(bytes -> {
      // The collector rounds a large string up, to twice its size at most.
      context.account().memory().holdForScript(2 * bytes);
      MemoryMeter.use(2 * bytes);
    });
  }

  private static RedisReply.Error limitError(LimitExceededException exceeded) {
    return exceeded.limit() == LimitExceededException.Limit.STEPS
        ? LimitErrors.SCRIPT_STEPS
        : RedisErrors.SCRIPT_MEMORY;
  }

  private static Script stored(CommandContext context, Bytes name, boolean keep) {
    Optional<Bytes> sha = sha(name);
    // SCRIPT FLUSH, an eviction or a rollback may have removed a script that has run before.
    StoredScripts.Row row =
        sha.flatMap(known -> find(context, known))
            .orElseThrow(() -> new RefusedException(RedisErrors.NO_SCRIPT));
    if (keep) {
      countUse(context, sha.get());
    }
    return compiled(
        context, sha.get(), row.textLength(), true, cache -> cache.compile(sha.get(), row::text));
  }

  private static Script compile(CommandContext context, Bytes text, boolean keep) {
    requireShort(text);
    Bytes sha = Script.sha1(text);
    Script script =
        compiled(context, sha, text.length(), true, cache -> cache.compile(sha, () -> text));
    if (keep && find(context, script.sha()).isEmpty()) {
      new StoredScripts(context.stored(0).context()).add(script.sha(), text);
    } else if (keep) {
      countUse(context, script.sha());
    }
    return script;
  }

  private static void countUse(CommandContext context, Bytes sha) {
    StoredScripts.countUse(context.stored(0).context(), sha);
  }

  /**
   * If compiling is {@code charged}, then whether or not this node's cache has the result, once in
   * a transaction.
   */
  static Script compiled(
      CommandContext context,
      Bytes sha,
      int length,
      boolean charged,
      Function<ScriptCache, Script> lookUp) {
    TransactionMemory memory = context.account().memory();
    Optional<Script> shared = memory.shared(sha, Script.class);
    chargeCompiling(context, charged && shared.isEmpty() ? length : 0);
    if (shared.isPresent()) {
      return shared.get();
    }
    Script script = lookUp.apply(COMPILED);
    if (charged
        && LevelLimits.of(context.level()).chargesOnce()
        && memory.share(sha, script, length)) {
      MemoryMeter.keep(script.chunk().heapBytes());
    }
    return script;
  }

  private static Optional<StoredScripts.Row> find(CommandContext context, Bytes sha) {
    return StoredScripts.find(context.found(0).context().view(), sha);
  }

  private static Optional<Bytes> sha(Bytes name) {
    boolean valid = name.length() == SHA_DIGITS;
    for (int i = 0; valid && i < SHA_DIGITS; i++) {
      valid = HexFormat.isHexDigit(name.at(i));
    }
    return valid ? Optional.of(Bytes.fromHex(name.toUtf8())) : Optional.empty();
  }

  private static RedisReply load(CommandContext context, Arguments arguments) {
    Bytes sha = compile(context, arguments.any(), true).sha();
    countUse(context, sha);
    return new RedisReply.Bulk(Bytes.utf8(sha.toHex()));
  }

  private static RedisReply exists(CommandContext context, Arguments arguments) {
    Arguments.requireKeys(arguments.left());
    List<RedisReply> replies = new ArrayList<>();
    for (Bytes name : arguments.rest()) {
      boolean there = sha(name).flatMap(sha -> find(context, sha)).isPresent();
      replies.add(new RedisReply.Number(there ? 1 : 0));
    }
    return new RedisReply.Array(replies);
  }

  private static RedisReply flush(CommandContext context, Arguments arguments) {
    if (arguments.left() > 1
        || arguments.hasNext() && !Set.of("sync", "async").contains(arguments.option())) {
      return RedisReply.Error.of("SCRIPT FLUSH only support SYNC|ASYNC option");
    }
    new StoredScripts(context.stored(0).context()).clear();
    return RedisReply.OK;
  }
}
