package io.raftwood.redis;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.transaction.Transaction;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A transaction, {@code MULTI} to {@code EXEC}, executed atomically and in isolation. A call that
 * fails does not undo the others. The reply is an array of the calls' replies, or {@link
 * RedisReply#NO_ARRAY} if a watched key has changed; an error says why nothing was done.
 *
 * @param watched keys with the revision that they had ({@link RedisRead.Trait#REVISION})
 * @param calls each a {@link RedisWrite}, {@link RedisRead}, {@link InDatabase} or {@link
 *     GenericCommand}; none, if only the keys matter
 */
public record RedisTransaction(Map<Watched, Long> watched, List<RedisCommand> calls)
    implements RedisCommand {

  /** A key of a database. */
  public record Watched(int database, Bytes key) {
    public RedisCommand revision() {
      return InDatabase.of(database, new RedisRead.Inspect(key, RedisRead.Trait.REVISION));
    }
  }

  /** Most calls and watched keys, together. */
  public static final int PARTS_MAX = Transaction.LARGE_PARTS_MAX;

  public RedisTransaction {
    watched = Map.copyOf(watched);
    calls = List.copyOf(calls);
  }

  /** Asks for the revisions of {@code keys}; the reply has them in order. */
  public static RedisTransaction revisions(List<Watched> keys) {
    return new RedisTransaction(Map.of(), keys.stream().map(Watched::revision).toList());
  }

  @Override
  public boolean writes() {
    return calls.stream().anyMatch(RedisCommand::writes);
  }

  /** The keys that it looks at or changes. */
  List<Bytes> keys() {
    return Stream.concat(
            watched.keySet().stream().map(Watched::key),
            calls.stream().flatMap(call -> keys(call).stream()))
        .toList();
  }

  /** The keys that {@code command} names. */
  public static List<Bytes> keys(RedisCommand command) {
    if (command instanceof RedisWrite write) {
      return write.keys();
    }
    if (command instanceof InDatabase wrapper) {
      return keys(wrapper.command());
    }
    if (command instanceof GenericCommand generic) {
      return generic.keys();
    }
    if (command instanceof RedisTransaction transaction) {
      return transaction.keys();
    }
    return command instanceof RedisRead read ? read.keys() : List.of();
  }
}
