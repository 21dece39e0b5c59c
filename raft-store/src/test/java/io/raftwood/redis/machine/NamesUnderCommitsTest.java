package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.codec.RedisReadCodec;
import io.raftwood.redis.codec.RedisReplyCodec;
import io.raftwood.redis.codec.RedisWriteCodec;
import io.raftwood.redis.syntax.RedisSyntax;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.Tablet;
import io.raftwood.storage.rocksdb.RocksDbSettings;
import io.raftwood.storage.rocksdb.RocksDbTabletStore;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A name that always stands for something does so for every reader, though it becomes another. */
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

  private static List<Bytes> words(String call) {
    return Stream.of(call.split(" ")).map(Bytes::utf8).toList();
  }

  private void write(Tablet tablet, long revision, String call) {
    StorageBatch batch = tablet.newBatch();
    RedisWrite command = (RedisWrite) RedisSyntax.read(words(call)).orElseThrow();
    machine.apply(
        new ApplyContext(batch, revision, 1, KvLimits.OBJECT_LEVEL),
        RedisWriteCodec.encode(command));
    tablet.commit(batch);
  }

  private RedisReply ask(Tablet tablet, String call) {
    RedisRead read = (RedisRead) RedisSyntax.read(words(call)).orElseThrow();
    if (read instanceof RedisRead.OfObjects ofObjects && !ofObjects.isShort()) {
      read = new RedisRead.IfShort(ofObjects);
    }
    return RedisReplyCodec.decode(
        machine.query(
            new QueryContext(tablet, 1, KvLimits.OBJECT_LEVEL), RedisReadCodec.encode(read)));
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
    AtomicLong answers = new AtomicLong();
    try (RocksDbTabletStore store = new RocksDbTabletStore(directory, RocksDbSettings.DEFAULT);
        Tablet tablet = store.open("g")) {
      for (int i = 0; i < 20; i++) {
        write(tablet, i, "sadd s m" + i);
      }
      write(tablet, 20, "set n v");
      List<CompletableFuture<Void>> readers = new ArrayList<>();
      for (int i = 0; i < READERS; i++) {
        readers.add(CompletableFuture.runAsync(() -> read(tablet, ended, answers)));
      }
      for (int i = 0; i < COMMITS && readers.stream().noneMatch(CompletableFuture::isDone); i++) {
        write(tablet, 21 + i, i % 2 == 0 ? "sunionstore n s" : "set n v");
      }
      ended.set(true);
      readers.forEach(CompletableFuture::join);
    }
    assertThat(answers.get()).isGreaterThan(100);
  }

  private void read(Tablet tablet, AtomicBoolean ended, AtomicLong answers) {
    while (!ended.get()) {
      for (String query : QUERIES) {
        assertThat(ask(tablet, query)).as(query).matches(NamesUnderCommitsTest::isOfSomething);
        answers.incrementAndGet();
      }
      List<RedisReply> twice = ((RedisReply.Array) ask(tablet, "mget n n")).replies();
      assertThat(twice.get(1)).as("both of one moment").isEqualTo(twice.get(0));
    }
  }
}
