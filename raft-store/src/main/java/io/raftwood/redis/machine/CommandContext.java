package io.raftwood.redis.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Slot;
import io.raftwood.raft.WorkAccount;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.MeteredView;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.syntax.Words;
import java.util.List;
import java.util.Optional;

/**
 * All that a generic command may know and use on a replica. Its view is metered. For one command,
 * on one thread.
 */
final class CommandContext {
  private static final RedisReply.Error OTHER_GROUP =
      new RedisReply.Error(
          "CROSSSLOT", "a key belongs to another data group than the others, nothing was changed");

  private final Invocation invocation;
  private final QueryContext reads;
  private final Optional<ApplyContext> writes;
  private final SeededNumbers random;

  /** For a query. */
  CommandContext(Invocation invocation, QueryContext context) {
    this(invocation, context, Optional.empty());
  }

  /** For a command of the log. */
  CommandContext(Invocation invocation, ApplyContext context) {
    this(invocation, new StoredNames(context).found().context(), Optional.of(context));
  }

  private CommandContext(Invocation invocation, QueryContext reads, Optional<ApplyContext> writes) {
    this.invocation = invocation;
    this.reads = reads;
    this.writes = writes;
    this.random = new SeededNumbers(invocation.seed());
  }

  /** Runs the command. If it is aborted, its changes are undone. */
  RedisReply run(CommandSpec spec) {
    Runnable undo = writes.map(ApplyContext::savepoint).orElse(() -> {});
    try {
      return run(spec, invocation.arguments());
    } catch (AbortedException e) {
      undo.run();
      return e.reply();
    }
  }

  private RedisReply run(CommandSpec spec, List<Bytes> arguments) {
    try {
      return spec.implementation()
          .run(this, new Words(spec.form().name(), arguments, random::next));
    } catch (RefusedException e) {
      return e.reply();
    } catch (RedisSyntaxException e) {
      return e.reply();
    }
  }

  /** Runs a command that has a record, as a part of this one. */
  RedisReply execute(RedisCommand command) {
    RedisTransaction.keys(command).forEach(this::requireInGroup);
    return command instanceof RedisWrite write
        ? write.dispatch(new KeyWriter(writes.orElseThrow()))
        : ((RedisRead) command).dispatch(new KeyReader(reads));
  }

  /** Aborts the command unless this group owns {@code key}: for keys that routing has not seen. */
  void requireInGroup(Bytes key) {
    if (!invocation.slots().contains(Slot.of(key))) {
      throw new AbortedException(OTHER_GROUP);
    }
  }

  /** Keys and objects for reading, with what the command has changed so far. */
  FoundNames found() {
    return new FoundNames(reads);
  }

  /** Keys and objects for changing; only a write has them. */
  StoredNames stored() {
    return new StoredNames(writes.orElseThrow());
  }

  /** Rows are charged by the view; a command charges what else takes its time. */
  WorkAccount account() {
    return ((MeteredView) reads.view()).account();
  }
}
