package io.raftwood.redis.machine.key;

import static io.raftwood.redis.Expiry.OVER;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.EventName;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.redis.ObjectWrite;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.SortedSetWrite;
import io.raftwood.redis.machine.command.StoredName;
import io.raftwood.redis.machine.command.StoredNames;
import io.raftwood.redis.machine.set.ObjectWriter;
import io.raftwood.redis.machine.string.StringWrites;
import io.raftwood.redis.machine.zset.SortedSetWriter;

/** Applies one {@link RedisWrite}. */
public final class KeyWriter extends StringWrites {
  public KeyWriter(ApplyContext context) {
    super(context);
  }

  @Override
  public RedisReply delete(RedisWrite.Delete command) {
    int removed = 0;
    for (Bytes key : command.keys()) {
      StoredName name = StoredName.withoutValue(context(), key);
      removed += name.exists() ? 1 : 0;
      name.remove(command.flush() ? EventName.FLUSHED : EventName.DEL);
    }
    return new RedisReply.Number(removed);
  }

  @Override
  public RedisReply expire(RedisWrite.Expire command) {
    StoredName name = name(command.key());
    long expiry = expiryMillis(command.expiry(), name.expiryMillis());
    if (!name.exists() || !command.when().allows(name.expiryMillis(), expiry)) {
      return NO;
    }
    if (expiry == OVER) {
      name.remove(EventName.DEL);
    } else {
      name.expireAt(expiry);
    }
    return YES;
  }

  @Override
  public RedisReply persist(RedisWrite.Persist command) {
    StoredName name = name(command.key());
    if (name.expiryMillis() == 0) {
      return NO;
    }
    name.expireAt(0);
    return YES;
  }

  @Override
  public RedisReply rename(RedisWrite.Rename command) {
    StoredName from = name(command.from());
    if (!from.exists()) {
      return RedisErrors.NO_SUCH_KEY;
    }
    if (command.ifAbsent() && exists(command.to())) {
      return NO;
    }
    if (!command.from().equals(command.to())) {
      from.rename(command.to());
    }
    return command.ifAbsent() ? YES : RedisReply.OK;
  }

  @Override
  public RedisReply copy(RedisWrite.Copy command) {
    StoredName from = name(command.from());
    if (!from.exists() || !command.replace() && exists(command.to())) {
      return NO;
    }
    from.copy(context(), command.to());
    from.report(EventName.COPY_TO, context(), command.to());
    return YES;
  }

  @Override
  public RedisReply ofObjects(RedisWrite.OfObjects command) {
    if (command instanceof ObjectWrite write) {
      return write.dispatch(new ObjectWriter(new StoredNames(context())));
    }
    if (command instanceof SortedSetWrite write) {
      return write.dispatch(new SortedSetWriter(new StoredNames(context())));
    }
    throw new IllegalArgumentException("no handler for " + command);
  }
}
