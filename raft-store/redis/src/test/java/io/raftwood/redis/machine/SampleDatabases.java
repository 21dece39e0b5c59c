package io.raftwood.redis.machine;

import static io.raftwood.redis.machine.SampleLog.expect;

import io.raftwood.backup.RestoreCommand;
import io.raftwood.backup.RestoreResult;
import io.raftwood.backup.RestoreRule;
import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.machine.Eviction;
import io.raftwood.kv.machine.RecordArchive;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.apply.Position;
import io.raftwood.redis.FlushCommand;
import io.raftwood.redis.RedisReply;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The part of a {@link SampleLog} that purges, evicts, imports and flushes. */
record SampleDatabases(InMemoryRedis redis) {
  private static final List<String> WRITES =
      List.of(
          "set string v",
          "hset hash b 1 a 2",
          "sadd set 2 1",
          "zadd zset 1 a 2 b",
          "rpush list a b",
          "xadd stream 1-1 f v");

  /** Begins with an empty database 0, and leaves the shared mark, which protects database 0. */
  void run() {
    purge();
    for (int database : List.of(0, 4)) {
      evict(database);
    }
    importKeys();
    flushes();
    redis.apply(new KvCommand.Put(RecordId.key(Bytes.utf8("hustdb")), Bytes.utf8("v"), 0, 0));
    expect(flush(0, true, 0) == FlushCommand.Status.SHARED);
  }

  private void purge() {
    for (int database : List.of(0, 4, 15)) {
      fill(database).forEach(key -> call(database, "pexpire " + key.name().toUtf8() + " 5"));
    }
    redis.pass(10);
    for (int i = 0; i < 8; i++) {
      redis.apply(new KvCommand.PurgeExpired(4));
    }
  }

  /** A key that was written since it was chosen stays. */
  private void evict(int database) {
    List<Eviction.Victim> victims = fill(database);
    call(database, "rpush list c");
    Bytes result = redis.apply(new Eviction(database, false, victims).toCommand());
    expect(Eviction.RESULT.decode(result) == WRITES.size() - 1);
  }

  private void importKeys() {
    fill(0);
    fill(4);
    List<Bytes> items = new RecordArchive().page(redis.tablet(), Bytes.EMPTY, 1 << 20).items();
    for (RestoreRule rule : List.of(RestoreRule.KEEP, RestoreRule.REPLACE, RestoreRule.OVERWRITE)) {
      call(4, "del hash stream");
      call(4, "set list another-type");
      Bytes id = Bytes.wrap(new byte[RestoreCommand.ID_BYTES]);
      Bytes put = new RestoreCommand.Put(id, rule, Family.KV.id(), items, true).encode();
      Bytes result = redis.apply(Command.of(Family.RESTORE.id(), put));
      expect(RestoreResult.decode(result).written() > 0);
    }
  }

  /** A small database loses single rows, and a large one ranges. */
  private void flushes() {
    expect(flush(4, false, KvLimits.FLUSH_EVENTS_MAX) == FlushCommand.Status.DONE);
    for (int eventsMax : List.of(100, KvLimits.FLUSH_EVENTS_MAX)) {
      fill(4);
      call(
          4,
          "mset"
              + String.join("", IntStream.range(0, 6000).mapToObj(" k%d v"::formatted).toList()));
      expect(flush(4, false, eventsMax) == FlushCommand.Status.DONE);
    }
    expect(flush(0, true, KvLimits.FLUSH_EVENTS_MAX) == FlushCommand.Status.DONE);
  }

  private FlushCommand.Status flush(int database, boolean ifRedisAlone, int eventsMax) {
    FlushCommand flush = new FlushCommand(DatabaseSet.of(database), ifRedisAlone, eventsMax);
    Bytes result = redis.apply(Command.of(Family.FLUSH.id(), FlushCommand.LAYOUT.encode(flush)));
    return FlushCommand.Result.LAYOUT.decode(result).status();
  }

  /** Stores a key of each type; returns them with their revisions. */
  private List<Eviction.Victim> fill(int database) {
    List<Eviction.Victim> keys = new ArrayList<>();
    for (String write : WRITES) {
      String name = write.split(" ", 0)[1];
      call(database, "del " + name);
      call(database, write);
      keys.add(new Eviction.Victim(Bytes.utf8(name), Position.read(redis.tablet()).revision()));
    }
    return keys;
  }

  private void call(int database, String line) {
    RedisReply reply =
        redis.callIn(database, Stream.of(line.split(" ", 0)).map(Bytes::utf8).toList());
    expect(!(reply instanceof RedisReply.Error));
  }
}
