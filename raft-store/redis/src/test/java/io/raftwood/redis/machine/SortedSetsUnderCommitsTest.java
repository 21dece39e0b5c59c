package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.LocalReplica;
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

/** Answers made of several rows are of one state, while members come and go. */
@Tag("long")
class SortedSetsUnderCommitsTest {
  private static final int SIZE = 1_000;
  private static final int COMMITS = 6_000;
  private static final int LEVEL = 4;
  private static final long CLOCK = 1_700_000_000_000L;

  private final RedisMachine machine = new RedisMachine();

  @TempDir Path directory;

  private static List<Bytes> arguments(String call) {
    return Stream.of(call.split(" ")).map(Bytes::utf8).toList();
  }

  private static void write(LocalReplica replica, String... calls) {
    List<Command> commands =
        Stream.of(calls)
            .map(call -> (RedisWrite) RedisSyntax.read(arguments(call)).orElseThrow())
            .map(write -> Command.of(Family.REDIS.id(), RedisWriteCodec.encode(write)))
            .toList();
    assertThat(replica.apply(CLOCK, commands))
        .map(RedisReplyCodec::decode)
        .containsOnly(new RedisReply.Number(1));
  }

  private RedisReply ask(LocalReplica replica, String call) {
    RedisRead.OfObjects query =
        (RedisRead.OfObjects) RedisSyntax.read(arguments(call)).orElseThrow();
    Bytes asked = RedisReadCodec.encode(query.isShort() ? query : new RedisRead.IfShort(query));
    return RedisReplyCodec.decode(replica.ask(new Query(Family.REDIS.id(), asked)));
  }

  /** As a window that moves: the set has the same size after each commit. */
  @Test
  void answersAreOfOneState() {
    AtomicBoolean ended = new AtomicBoolean();
    AtomicLong replies = new AtomicLong();
    try (RocksDbTabletStore store = new RocksDbTabletStore(directory, RocksDbSettings.DEFAULT);
        LocalReplica replica = new LocalReplica(store, LEVEL, List.of(machine))) {
      for (int i = 0; i < SIZE; i++) {
        write(replica, "zadd z " + i + " m" + i);
      }
      List<CompletableFuture<Void>> readers = new ArrayList<>();
      for (int i = 0; i < 2; i++) {
        readers.add(
            CompletableFuture.runAsync(
                () -> {
                  while (!ended.get()) {
                    read(replica);
                    replies.incrementAndGet();
                  }
                },
                Thread.ofPlatform().daemon()::start));
      }
      for (int i = SIZE; i < SIZE + COMMITS; i++) {
        write(replica, "zadd z " + i + " m" + i, "zrem z m" + (i - SIZE));
      }
      ended.set(true);
      readers.forEach(CompletableFuture::join);
    }
    assertThat(replies.get()).isGreaterThan(100);
  }

  private void read(LocalReplica replica) {
    assertThat(ask(replica, "zcount z -inf +inf")).isEqualTo(new RedisReply.Number(SIZE));
    int middle = SIZE / 2;
    RedisReply one = ask(replica, "zrange z " + middle + " " + middle);
    assertThat(one)
        .isInstanceOfSatisfying(
            RedisReply.Array.class, array -> assertThat(array.replies()).hasSize(1));
    assertThat(one).isNotEqualTo(RedisErrors.LONG);
    ask(replica, "zrevrank z m" + SIZE);
  }
}
