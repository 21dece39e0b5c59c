package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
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

/** Answers made of several rows are of one state, while members come and go. */
class SortedSetsUnderCommitsTest {
  private static final int SIZE = 1_000;
  private static final int COMMITS = 6_000;
  private static final int LEVEL = 4;
  private static final long CLOCK = 1_700_000_000_000L;

  private final RedisMachine machine = new RedisMachine();

  @TempDir Path directory;

  private static List<Bytes> words(String call) {
    return Stream.of(call.split(" ")).map(Bytes::utf8).toList();
  }

  private void write(Tablet tablet, long revision, String... calls) {
    StorageBatch batch = tablet.newBatch();
    for (String call : calls) {
      RedisWrite command = (RedisWrite) RedisSyntax.read(words(call)).orElseThrow();
      Bytes reply =
          machine.apply(
              new ApplyContext(batch, revision, CLOCK, LEVEL), RedisWriteCodec.encode(command));
      assertThat(RedisReplyCodec.decode(reply)).as(call).isEqualTo(new RedisReply.Number(1));
    }
    tablet.commit(batch);
  }

  private RedisReply ask(Tablet tablet, String call) {
    RedisRead.OfObjects query = (RedisRead.OfObjects) RedisSyntax.read(words(call)).orElseThrow();
    Bytes asked = RedisReadCodec.encode(query.isShort() ? query : new RedisRead.IfShort(query));
    return RedisReplyCodec.decode(machine.query(new QueryContext(tablet, CLOCK, LEVEL), asked));
  }

  /** As a window that moves: the set has the same size after each commit. */
  @Test
  void answersAreOfOneState() {
    AtomicBoolean ended = new AtomicBoolean();
    AtomicLong answers = new AtomicLong();
    try (RocksDbTabletStore store = new RocksDbTabletStore(directory, RocksDbSettings.DEFAULT);
        Tablet tablet = store.open("g")) {
      for (int i = 0; i < SIZE; i++) {
        write(tablet, i, "zadd z " + i + " m" + i);
      }
      List<CompletableFuture<Void>> readers = new ArrayList<>();
      for (int i = 0; i < 2; i++) {
        readers.add(
            CompletableFuture.runAsync(
                () -> {
                  while (!ended.get()) {
                    read(tablet);
                    answers.incrementAndGet();
                  }
                }));
      }
      for (int i = SIZE; i < SIZE + COMMITS; i++) {
        write(tablet, i, "zadd z " + i + " m" + i, "zrem z m" + (i - SIZE));
      }
      ended.set(true);
      readers.forEach(CompletableFuture::join);
    }
    assertThat(answers.get()).isGreaterThan(100);
  }

  private void read(Tablet tablet) {
    assertThat(ask(tablet, "zcount z -inf +inf")).isEqualTo(new RedisReply.Number(SIZE));
    int middle = SIZE / 2;
    RedisReply one = ask(tablet, "zrange z " + middle + " " + middle);
    assertThat(one)
        .isInstanceOfSatisfying(
            RedisReply.Array.class, array -> assertThat(array.replies()).hasSize(1));
    assertThat(one).isNotEqualTo(RedisErrors.LONG);
    ask(tablet, "zrevrank z m" + SIZE);
  }
}
