package io.raftwood.cli.transfer.follow.changes;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.syntax.RespCodec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Looks for a writer of followed keys in a part of the log that has not been applied. The source
 * also deletes by itself, so a deletion counts only if the cluster would go on serving its target.
 * Used once.
 */
public final class LateWrites {
  private static final int CALL_COMMANDS = 1000;
  private static final long CLOCKS_APART_MILLIS = 2000;
  private static final long NO_EXPIRY = -1;

  private final BiFunction<Integer, List<List<Bytes>>, List<RedisReply>> cluster;
  private final Map<Integer, List<List<Bytes>>> questions = new TreeMap<>();

  /** {@code cluster} runs commands in a database. */
  public LateWrites(BiFunction<Integer, List<List<Bytes>>, List<RedisReply>> cluster) {
    this.cluster = cluster;
  }

  /** Whether {@code log} has any from {@code start} to the offset {@code end}. */
  public boolean exist(ChangeLog log, StreamPosition start, long end, FollowScope scope)
      throws IOException {
    ChangeReader reader = new ChangeReader(log.from(start.offset()), start, scope);
    while (reader.position().offset() < end) {
      SourceChange change;
      try {
        change = reader.next();
      } catch (CommandFailedException inapplicable) {
        return true;
      }
      if (!change.flushed().isEmpty()
          || !change.functions().isEmpty()
          || change.writes().stream().anyMatch(this::isOfAClient)) {
        return true;
      }
    }
    return questions.keySet().stream().anyMatch(this::hasDeletedALiveOne);
  }

  /** A deletion may be judged only later, together with others. */
  private boolean isOfAClient(SourceChange.Write write) {
    if (!write.isDeletion() && !write.verb().equals("hdel")) {
      return true;
    }
    Bytes key = write.arguments().get(1);
    Stream<List<Bytes>> expiries =
        write.isDeletion()
            ? Stream.of(RespCodec.command("pexpiretime", key))
            : write.arguments().stream()
                .skip(2)
                .map(field -> RespCodec.command("hpexpiretime", key, "fields", 1, field));
    List<List<Bytes>> open = questions.computeIfAbsent(write.database(), db -> new ArrayList<>());
    return expiries.anyMatch(question -> {
      open.add(question);
      return open.size() == CALL_COMMANDS && hasDeletedALiveOne(write.database());
    });
  }

  private boolean hasDeletedALiveOne(int database) {
    List<List<Bytes>> batch = List.copyOf(questions.get(database));
    questions.get(database).clear();
    return !batch.isEmpty() && cluster.apply(database, batch).stream().anyMatch(LateWrites::isLive);
  }

  private static boolean isLive(RedisReply expiry) {
    return switch (expiry) {
      case RedisReply.Array(List<RedisReply> ofField) -> isLive(ofField.getFirst());
      case RedisReply.Number(long millis) ->
          millis == NO_EXPIRY
              || HeldExpiry.real(millis) > System.currentTimeMillis() + CLOCKS_APART_MILLIS;
      default -> false;
    };
  }
}
