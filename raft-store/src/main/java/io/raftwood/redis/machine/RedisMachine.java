package io.raftwood.redis.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.machine.StoredKey;
import io.raftwood.kv.machine.StoredObject;
import io.raftwood.raft.CorruptEntryException;
import io.raftwood.raft.WorkAccount;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.MeteredBatch;
import io.raftwood.raft.machine.MeteredView;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.raft.machine.TransactionalMachine;
import io.raftwood.raft.transaction.Finding;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisLimits;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.codec.RedisReadCodec;
import io.raftwood.redis.codec.RedisReplyCodec;
import io.raftwood.redis.codec.RedisWriteCodec;
import io.raftwood.storage.StorageSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Applies the commands of Redis' clients and answers their queries. Stateless. */
public final class RedisMachine implements TransactionalMachine {
  private static final Bytes CROWDED = RedisReplyCodec.encode(RedisErrors.CROWDED);

  @Override
  public int family() {
    return RedisCommand.FAMILY;
  }

  /**
   * {@inheritDoc}
   *
   * <p>A command that answers with a value may exceed what a result may have. So it comes as a part
   * of a transaction, which is undone then.
   */
  @Override
  public Bytes apply(ApplyContext context, Bytes command) {
    if (!context.room().isLeft()) {
      return CROWDED;
    }
    RedisWrite write = RedisWriteCodec.decode(command);
    // The steps of a large transaction share its account, and are undone together.
    return RedisReplyCodec.encode(
        context.batch() instanceof MeteredBatch
            ? carryOut(context, write)
            : metered(context, write));
  }

  private static RedisReply metered(ApplyContext context, RedisWrite write) {
    WorkAccount account =
        context.level() < WorkAccount.LEVEL
            ? WorkAccount.legacy(Long.MAX_VALUE)
            : WorkAccount.of(WorkAccount.COMMAND_MAX);
    Runnable undo = context.savepoint();
    try {
      return carryOut(context.with(MeteredBatch.ofCommand(context.batch(), account)), write);
    } catch (WorkAccount.ExceededException e) {
      undo.run();
      return RedisErrors.TOO_MUCH_WORK;
    } finally {
      context.room().takeWork(account);
    }
  }

  private static RedisReply carryOut(ApplyContext context, RedisWrite write) {
    return reply(() -> write.dispatch(new KeyWriter(context)));
  }

  private static RedisReply reply(Supplier<RedisReply> work) {
    try {
      return work.get();
    } catch (RefusedException e) {
      return e.reply();
    }
  }

  @Override
  public Optional<Bytes> replaces(Bytes command, int level) {
    boolean ofObject = RedisWriteCodec.isOfObjects(command);
    return RedisWriteCodec.firstKey(command)
        .map(key -> ofObject ? StoredObject.row(key) : StoredKey.row(key, level));
  }

  @Override
  public boolean adds(Bytes command) {
    return !RedisWriteCodec.removes(command);
  }

  @Override
  public int commandLevel(Bytes command) {
    return RedisWriteCodec.isOfObjects(command) ? KvLimits.OBJECT_LEVEL : RedisCommand.LEVEL;
  }

  @Override
  public int queryLevel(Bytes query) {
    return RedisReadCodec.level(query);
  }

  @Override
  public Bytes query(QueryContext context, Bytes query) {
    RedisRead read = RedisReadCodec.decode(query);
    if (RedisReadCodec.isOfOneKey(query) || context.view() instanceof MeteredView) {
      return answer(context, read);
    }
    if (isShort(read)) {
      return answerMetered(context, read);
    }
    try (StorageSnapshot moment = context.view().moment()) {
      return answerMetered(context.with(moment), read);
    }
  }

  /**
   * What {@code GET} answers for the first of {@code keys}, one after another, until the values
   * have {@code bytesEnough}. Nothing if the group's level does not know the command.
   */
  public static List<RedisReply> get(QueryContext context, List<Bytes> keys, int bytesEnough) {
    if (context.level() < RedisCommand.LEVEL) {
      return List.of();
    }
    if (keys.size() > 1) {
      List<Bytes> rows = new ArrayList<>(keys.size());
      keys.forEach(key -> rows.add(StoredKey.row(key, context.level())));
      context.view().prefetch(rows);
    }
    KeyReader reader = new KeyReader(context);
    List<RedisReply> replies = new ArrayList<>(keys.size());
    long bytes = 0;
    while (replies.size() < keys.size() && bytes < bytesEnough) {
      RedisRead.Get query = new RedisRead.Get(keys.get(replies.size()));
      RedisReply reply = reply(() -> reader.get(query));
      bytes += reply instanceof RedisReply.Bulk bulk ? bulk.value().length() : 0;
      replies.add(reply);
    }
    return replies;
  }

  /** Whether it looks at few rows, so that it may be answered twice if they change meanwhile. */
  private static boolean isShort(RedisRead read) {
    if (read instanceof RedisRead.GetMany || read instanceof RedisRead.Exists) {
      return read.keys().size() <= RedisLimits.FEW_KEYS;
    }
    return read instanceof RedisRead.IfShort
        || read instanceof RedisRead.OfObjects ofObjects && ofObjects.isShort();
  }

  private static Bytes answerMetered(QueryContext context, RedisRead read) {
    boolean brief = read instanceof RedisRead.IfShort;
    WorkAccount account =
        WorkAccount.of(brief ? WorkAccount.SHORT_QUERY_MAX : WorkAccount.QUERY_MAX);
    try {
      return answer(context.with(new MeteredView(context.view(), account)), read);
    } catch (WorkAccount.ExceededException e) {
      return RedisReplyCodec.encode(brief ? RedisErrors.LONG : RedisErrors.TOO_MUCH_WORK);
    }
  }

  private static Bytes answer(QueryContext context, RedisRead read) {
    return RedisReplyCodec.encode(reply(() -> read.dispatch(new KeyReader(context))));
  }

  /** Conditions are about the revision of a key, which stands for its version. */
  @Override
  public Optional<Finding> finding(Bytes answer) {
    if (RedisReplyCodec.decode(answer) instanceof RedisReply.Number revision) {
      return revision.number() == 0
          ? Optional.empty()
          : Optional.of(new Finding(revision.number(), Bytes.EMPTY));
    }
    throw new CorruptEntryException("a condition of family " + RedisCommand.FAMILY);
  }

  @Override
  public boolean isCrowded(Bytes result) {
    return result.equals(CROWDED);
  }

  /** As in Redis, a command that fails does not undo the others. */
  @Override
  public boolean isRefusal(Bytes command, Bytes result) {
    return false;
  }
}
