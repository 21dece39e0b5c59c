package io.raftwood.redis.machine;

import static io.raftwood.redis.machine.SampleLog.expect;

import io.raftwood.backup.Archive;
import io.raftwood.backup.RestoreCommand;
import io.raftwood.backup.RestoreResult;
import io.raftwood.backup.RestoreRule;
import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.kv.machine.MeasurementMachine;
import io.raftwood.kv.machine.RecordArchive;
import io.raftwood.kv.object.Measurement;
import io.raftwood.kv.object.MeasuringWalk;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.machine.script.LibraryArchive;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The part of a {@link SampleLog} that measures objects and continues imports. */
record SampleObjects(InMemoryRedis redis) {
  private static final List<String> WRITES =
      List.of(
          "hset hash b 1 a 2",
          "sadd set 2 1",
          "zadd zset 1 a 2 b",
          "rpush list a b",
          "xadd stream * f v");

  /** Objects without byte counts are written to, before and after they are measured. */
  void raiseAndMeasure(int level) {
    WRITES.forEach(this::call);
    redis.apply(new KernelCommand.RaiseLevel(level).toCommand());
    WRITES.forEach(this::call);
    Command measured = measure();
    call("rename set renamed");
    redis.apply(measured);
    WRITES.forEach(this::call);
    call("del hash set zset list stream renamed");
  }

  /** A long trim does not read what it removes. */
  void loseCount() {
    for (int i = 0; i < 40; i++) {
      call("rpush long " + "v".repeat(1 << 20));
    }
    call("ltrim long 30 -1");
    redis.apply(measure());
    call("del long");
  }

  void continueImports() {
    call("del hash set zset list stream document filter");
    WRITES.forEach(this::call);
    call("json.set document $ [1]");
    call("bf.add filter item");
    call("expire zset 1000");
    List<Bytes> items = new ArrayList<>();
    RecordArchive records = new RecordArchive();
    for (Bytes item : records.page(redis.tablet(), Bytes.EMPTY, 1 << 24).items()) {
      if (item.toUtf8().matches("(?s).*(hash|set|list|stream|document|filter).*")) {
        items.add(item);
      }
    }
    for (RestoreRule rule : List.of(RestoreRule.CONTINUE, RestoreRule.CONTINUE_OVERWRITE)) {
      call("del hash zset stream document filter");
      call("set set another-type");
      expect(put(rule, records, items).written() > 0);
    }
    Bytes library = LibraryArchive.item(Bytes.utf8(SampleCalls.library("a", "", "return 2")));
    put(RestoreRule.KEEP, new LibraryArchive(), List.of(library));
    expect(put(RestoreRule.REPLACE, new LibraryArchive(), List.of(library)).written() > 0);
    call("del hash set zset list stream document filter");
  }

  private RestoreResult put(RestoreRule rule, Archive archive, List<Bytes> items) {
    Bytes id = Bytes.wrap(new byte[RestoreCommand.ID_BYTES]);
    Bytes put = new RestoreCommand.Put(id, rule, archive.family(), items, true).encode();
    return RestoreResult.decode(redis.apply(Command.of(Family.RESTORE.id(), put)));
  }

  private Command measure() {
    List<Measurement> all = new ArrayList<>();
    try (MeasuringWalk walk = new MeasuringWalk()) {
      for (int step = 0; step < 100 && all.isEmpty(); step++) {
        walk.step(redis.tablet(), redis.applier().ownership())
            .forEach(result -> all.add(result.measurement()));
      }
    }
    expect(!all.isEmpty());
    return MeasurementMachine.command(0, all);
  }

  private void call(String line) {
    List<Bytes> words = Stream.of(line.split(" ", 0)).map(Bytes::utf8).toList();
    expect(!(redis.call(words) instanceof RedisReply.Error));
  }
}
