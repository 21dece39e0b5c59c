package io.raftwood.redis.machine;

import io.raftwood.backup.ArchivePage;
import io.raftwood.backup.RestoreRule;
import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.machine.RecordArchive;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.redis.RedisReply;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A store whose commands and replies are lines of words. */
record HashCalls(InMemoryRedis redis) {
  static List<Bytes> arguments(String line) {
    return Stream.of(line.split(" ")).map(Bytes::utf8).toList();
  }

  String call(String line) {
    return text(FirstProtocol.of(redis.call(arguments(line))));
  }

  private static String text(RedisReply reply) {
    if (reply instanceof RedisReply.Array array) {
      return array.replies().stream().map(HashCalls::text).collect(Collectors.joining(" ")).strip();
    }
    if (reply instanceof RedisReply.Number number) {
      return Long.toString(number.number());
    }
    if (reply instanceof RedisReply.Bulk bulk) {
      return bulk.value().toUtf8();
    }
    return reply.equals(RedisReply.NIL) ? "nil" : reply.toString();
  }

  /** {@code format} with each number from {@code count} down to 1. */
  static String descending(int count, String format) {
    return IntStream.range(0, count)
        .mapToObj(i -> format.formatted(count - i))
        .collect(Collectors.joining(" "));
  }

  KvResult purge(int limit) {
    return redis.apply(new KvCommand.PurgeExpired(limit));
  }

  /** The backup's items behind {@code cursor}, read in pages of one. */
  List<Bytes> items(Bytes cursor) {
    List<Bytes> items = new ArrayList<>();
    for (Optional<Bytes> next = Optional.of(cursor); next.isPresent(); ) {
      ArchivePage page = new RecordArchive().page(redis.tablet(), next.get(), 1);
      items.addAll(page.items());
      next = page.next();
    }
    return items;
  }

  /** A new store, at the same time, into which a backup of this one is restored. */
  HashCalls restored() {
    InMemoryRedis target = new InMemoryRedis();
    target.pass(redis.clockMillis() - target.clockMillis());
    StorageBatch batch = target.tablet().newBatch();
    ApplyContext context = new ApplyContext(batch, 1, target.clockMillis(), FeatureLevel.NEWEST);
    items(Bytes.EMPTY).forEach(item -> new RecordArchive().put(context, RestoreRule.RESTORE, item));
    target.tablet().commit(batch);
    return new HashCalls(target);
  }

  /** The values of the rows in {@code keyspace}. */
  List<Bytes> rows(Keyspace keyspace) {
    List<Bytes> values = new ArrayList<>();
    try (StorageCursor rows = redis.tablet().scan(keyspace.range())) {
      while (rows.next()) {
        values.add(rows.value());
      }
    }
    return values;
  }
}
