package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.LocalReplica;
import io.raftwood.level.Feature;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.codec.RedisReadCodec;
import io.raftwood.redis.codec.RedisReplyCodec;
import io.raftwood.redis.codec.RedisWriteCodec;
import io.raftwood.redis.syntax.RedisSyntax;
import io.raftwood.storage.rocksdb.RocksDbSettings;
import io.raftwood.storage.rocksdb.RocksDbTabletStore;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A name that always stands for something does so for every reader, though it becomes another. */
@Tag("long")
class NamesUnderCommitsTest {
  private static final int COMMITS = 5000;
  private static final int READERS = 3;

  private static final List<String> QUERIES =
      List.of(
          "get n",
          "strlen n",
          "type n",
          "exists n",
          "pttl n",
          "scard n",
          "sismember n m7",
          "smismember n m7 m8",
          "smembers n",
          "srandmember n",
          "srandmember n 3",
          "sscan n 0",
          "sinter n s");

  @TempDir Path directory;
  private final RedisMachine machine = new RedisMachine();

  private static List<Bytes> arguments(String call) {
    return Stream.of(call.split(" ")).map(Bytes::utf8).toList();
  }

  private static void write(LocalReplica replica, String call) {
    RedisWrite command = (RedisWrite) RedisSyntax.read(arguments(call)).orElseThrow();
    replica.apply(1, List.of(Command.of(Family.REDIS.id(), RedisWriteCodec.encode(command))));
  }

  private RedisReply ask(LocalReplica replica, String call) {
    RedisRead read = (RedisRead) RedisSyntax.read(arguments(call)).orElseThrow();
    if (read instanceof RedisRead.OfObjects ofObjects && !ofObjects.isShort()) {
      read = new RedisRead.IfShort(ofObjects);
    }
    return RedisReplyCodec.decode(
        replica.ask(new Query(Family.REDIS.id(), RedisReadCodec.encode(read))));
  }

  private static boolean isOfSomething(RedisReply reply) {
    List<RedisReply> nothing =
        List.of(
            RedisReply.NIL,
            RedisErrors.LONG,
            new RedisReply.Status("none"),
            new RedisReply.Number(0),
            new RedisReply.Number(-2));
    if (reply instanceof RedisReply.Array array) {
      return array.replies().stream().allMatch(NamesUnderCommitsTest::isOfSomething)
          && !array.replies().isEmpty();
    }
    return reply instanceof RedisReply.Shaped shaped
        ? shaped.replies().size() == 20
        : !nothing.contains(reply);
  }

  @Test
  void nobodySeesNothing() {
    AtomicBoolean ended = new AtomicBoolean();
    AtomicLong replies = new AtomicLong();
    try (RocksDbTabletStore store = new RocksDbTabletStore(directory, RocksDbSettings.DEFAULT);
        LocalReplica replica = new LocalReplica(store, Feature.OBJECTS.level(), List.of(machine))) {
      for (int i = 0; i < 20; i++) {
        write(replica, "sadd s m" + i);
      }
      write(replica, "set n v");
      List<CompletableFuture<Void>> readers = new ArrayList<>();
      for (int i = 0; i < READERS; i++) {
        readers.add(
            CompletableFuture.runAsync(
                () -> read(replica, ended, replies), Thread.ofPlatform().daemon()::start));
      }
      for (int i = 0; i < COMMITS && readers.stream().noneMatch(CompletableFuture::isDone); i++) {
        write(replica, i % 2 == 0 ? "sunionstore n s" : "set n v");
      }
      ended.set(true);
      readers.forEach(CompletableFuture::join);
    }
    assertThat(replies.get()).isGreaterThan(100);
  }

  private void read(LocalReplica replica, AtomicBoolean ended, AtomicLong replies) {
    while (!ended.get()) {
      for (String query : QUERIES) {
        assertThat(ask(replica, query)).as(query).matches(NamesUnderCommitsTest::isOfSomething);
        replies.incrementAndGet();
      }
      List<RedisReply> twice = ((RedisReply.Array) ask(replica, "mget n n")).replies();
      assertThat(twice.get(1)).as("both of one moment").isEqualTo(twice.get(0));
    }
  }
}
