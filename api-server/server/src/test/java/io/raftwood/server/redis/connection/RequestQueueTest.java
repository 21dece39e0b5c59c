package io.raftwood.server.redis.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.ExpiryCounts;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.failure.LevelTooLowException;
import io.raftwood.raft.failure.OverloadedException;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.store.RedisStore;
import io.raftwood.server.client.access.ConnectionUser;
import io.raftwood.server.client.port.SharedContext;
import io.raftwood.server.http.TestServer;
import io.raftwood.server.redis.FakeRedisStore;
import io.raftwood.server.redis.TestBackend;
import io.raftwood.server.redis.command.RedisMetrics;
import io.raftwood.server.redis.resp.ReplyWriter;
import io.raftwood.server.redis.resp.Request;
import io.raftwood.server.redis.resp.RespReply;
import io.raftwood.server.redis.session.ConnectionMemory;
import io.raftwood.server.redis.session.LocalCommand;
import io.raftwood.server.redis.session.LocalEndpoint;
import io.raftwood.server.redis.session.Session;
import io.raftwood.server.redis.store.Dispatcher;
import io.raftwood.server.redis.store.NodeScripts;
import io.raftwood.server.redis.store.RedisBackend;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.GatheringByteChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** The queue alone, on the test's thread: its client takes replies when it is told to. */
class RequestQueueTest {
  private static final int VALUE_BYTES = 1 << 20;

  private final FakeRedisStore store = new FakeRedisStore();
  private final ReplyWriter replies = new ReplyWriter();
  private final Queue<Runnable> tasks = new ArrayDeque<>();

  @Test
  void longValuesOfAnotherNodeWaitUntilTheClientTakesThem() throws IOException {
    try (TestServer http = new TestServer(TestServer.settings())) {
      RequestQueue queue = queue(http);
      queue.add(request("SET", "k", "v".repeat(VALUE_BYTES)), 0);
      store.follow();
      store.fail(new OverloadedException("long"), options -> options.bundle().isPresent());
      queue.add(request("GET", "nothing"), 0);
      for (int i = 0; i < 50; i++) {
        queue.add(request("GET", "k"), 0);
      }
      long taken = 0;
      while (!queue.isIdle()) {
        turn(queue);
        assertThat(replies.length()).isLessThan(2 * VALUE_BYTES);
        taken += replies.length();
        takeReplies();
      }
      assertThat(taken).isEqualTo(5 + 5 + 50 * (VALUE_BYTES + 12L));
    }
  }

  /** Behind the tasks of other connections, each with a long value, it would not be counted. */
  @Test
  void aResultThatArrivesOnTheIoThreadIsWrittenInTheSameTask() throws IOException {
    try (TestServer http = new TestServer(TestServer.settings())) {
      RequestQueue queue = queue(http);
      store.follow();
      queue.add(request("GET", "nothing"), 0);
      queue.run();
      tasks.remove().run();
      assertThat(replies.length()).isEqualTo("$-1\r\n".length());
      assertThat(queue.isIdle()).isTrue();
    }
  }

  /** The client would wait for ever, or take the next reply for the lost one. */
  @Test
  void aReplyThatCannotBeWrittenEndsTheConnection() throws IOException {
    try (TestServer http = new TestServer(TestServer.settings())) {
      CompletableFuture<RespReply> late = new CompletableFuture<>();
      LocalCommand command =
          new LocalCommand(LocalCommand.form("late", 1), true, (any, arguments) -> late);
      RedisContext context = context(http, new TestBackend(store), Map.of("late", command));
      Session session = session(http);
      AtomicLong resumed = new AtomicLong();
      RequestQueue queue = new RequestQueue(context, session, replies, resumed::incrementAndGet);
      queue.add(request("LATE"), 0);
      queue.add(request("GET", "nothing"), 0);
      queue.run();
      late.complete(out -> {
        throw new OutOfMemoryError("of the test");
      });
      turn(queue);
      assertThat(replies.length()).as("bytes of later replies").isZero();
      assertThat(session.isEnded()).isTrue();
      assertThat(resumed).hasValue(1);
    }
  }

  /** Most libraries take the first reply when all calls are sent. */
  @Test
  void manyShortRepliesDoNotHoldUpTheCalls() throws IOException {
    try (TestServer http = new TestServer(TestServer.settings())) {
      RequestQueue queue = queue(http);
      int calls = 100_000;
      for (int i = 0; i < calls; i++) {
        queue.add(request("GET", "nothing"), 0);
      }
      queue.run();
      assertThat(queue.isIdle()).isTrue();
      assertThat(replies.length()).isEqualTo(5L * calls);
      queue.untaken().count();
      assertThat(http.shared().replies().used()).isEqualTo(5L * calls);
      takeReplies();
      queue.untaken().count();
      assertThat(http.shared().replies().used()).isZero();
    }
  }

  /** Other replies follow before it has taken the last ones, so there is always something left. */
  @Test
  void aClientThatIsNeverThroughHasAllItsReplies() throws IOException {
    try (TestServer http = new TestServer(TestServer.settings())) {
      int uncut = 5 << 20;
      RequestQueue queue = queue(http);
      queue.add(request("SET", "k", "v".repeat(uncut)), 0);
      int calls = 300;
      for (int i = 0; i < calls; i++) {
        queue.add(request("GET", "k"), 0);
      }
      Taker taker = new Taker();
      while (!queue.isIdle()) {
        turn(queue);
        taker.freeBytes = Math.max(0, replies.length() - 3);
        replies.writeTo(taker);
        queue.untaken().count();
      }
      assertThat(http.shared().replies().used()).as("the last value").isGreaterThan(uncut);
      assertThat(taker.taken + replies.length()).isEqualTo(5 + calls * (uncut + 12L));
    }
  }

  /** Else a client would see a change, and then the state before it. */
  @Test
  void noReadIsOlderThanTheOneBeforeIt() throws IOException {
    try (TestServer http = new TestServer(TestServer.settings())) {
      AtomicLong asked = new AtomicLong();
      RedisStore changing =
          (command, options) -> {
            boolean isLong = command.equals(new RedisRead.Get(Bytes.utf8("long")));
            RedisReply reply =
                isLong && options.bundle().isPresent()
                    ? RedisErrors.LONG
                    : new RedisReply.Number(asked.incrementAndGet());
            return CompletableFuture.supplyAsync(
                () -> new Replicated<>(reply, 1, false), options.executor());
          };
      RequestQueue queue = queue(http, changing, session(http));
      for (String key : List.of("first", "a", "long", "b", "c")) {
        queue.add(request("GET", key), 0);
      }
      runUntilIdle(queue);
      Taker taker = new Taker();
      replies.writeTo(taker);
      assertThat(taker.text).hasToString(":1\r\n:2\r\n:5\r\n:6\r\n:7\r\n");
    }
  }

  @Test
  void aCommandOfAHigherLevelDoesNotFailItsNeighbours() throws IOException {
    try (TestServer http = new TestServer(TestServer.settings())) {
      RedisStore upgrading =
          (command, options) ->
              options.bundle().isPresent() || command instanceof GenericCommand
                  ? CompletableFuture.failedFuture(new LevelTooLowException("level 10"))
                  : CompletableFuture.completedFuture(new Replicated<>(RedisReply.OK, 1, false));
      RequestQueue queue = queue(http, upgrading, session(http));
      queue.add(request("SET", "a", "1"), 0);
      queue.add(request("SETBIT", "b", "1", "1"), 0);
      queue.add(request("SET", "c", "1"), 0);
      runUntilIdle(queue);
      Taker taker = new Taker();
      replies.writeTo(taker);
      assertThat(taker.text).hasToString("+OK\r\n-ERR nothing was done: level 10\r\n+OK\r\n");
    }
  }

  @Test
  void neighbouringGetsAreReadTogetherAndNeverAheadOfAWrite() throws IOException {
    try (TestServer http = new TestServer(TestServer.settings())) {
      List<Integer> asked = new ArrayList<>();
      // Two at most, and none from a key that is elsewhere.
      Function<List<Bytes>, List<RedisReply>> gets =
          keys -> {
            asked.add(keys.size());
            return keys.stream()
                .limit(2)
                .takeWhile(key -> !key.equals(Bytes.utf8("far")))
                .<RedisReply>map(key -> new RedisReply.Status(key.toUtf8()))
                .toList();
          };
      TestBackend leading = new TestBackend(store).leading(gets, read -> Optional.empty());
      RequestQueue queue =
          new RequestQueue(context(http, leading, Map.of()), session(http), replies, () -> {});
      for (String call : List.of("GET a", "GET b", "GET c", "SET far 1", "GET far", "GET d")) {
        queue.add(request(call.split(" ")), 0);
      }
      runUntilIdle(queue);
      Taker taker = new Taker();
      replies.writeTo(taker);
      assertThat(taker.text).hasToString("+a\r\n+b\r\n+c\r\n+OK\r\n$1\r\n1\r\n+d\r\n");
      assertThat(asked).containsExactly(3, 1, 2, 1);
    }
  }

  /** G1 gives the encoded command a whole region. */
  @Test
  void theCopyOfAWaitingRequestCountsWithItsHeapSize() throws IOException {
    try (TestServer http = new TestServer(TestServer.settings())) {
      RequestQueue queue = queue(http, (command, sent) -> new CompletableFuture<>(), session(http));
      List<Bytes> set = request("SET", "k", "v".repeat(530_000)).arguments();
      queue.add(new Request(set, Optional.empty(), 530_200, 0), 0);
      queue.run();
      assertThat(http.shared().budget().account().used()).isEqualTo(1 << 20);
    }
  }

  private void runUntilIdle(RequestQueue queue) {
    while (!queue.isIdle()) {
      turn(queue);
    }
  }

  private void turn(RequestQueue queue) {
    queue.run();
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }

  private RequestQueue queue(TestServer http) {
    return queue(http, store, session(http));
  }

  private RequestQueue queue(TestServer http, RedisStore asked, Session session) {
    return new RequestQueue(
        context(http, new TestBackend(asked), Map.of()), session, replies, () -> {});
  }

  private RedisContext context(
      TestServer http, TestBackend asked, Map<String, LocalCommand> commands) {
    PrometheusRegistry registry = new PrometheusRegistry();
    RedisBackend backend = asked.build(store::bundle);
    SharedContext shared = http.shared();
    return new RedisContext(
        shared,
        new Dispatcher(
            backend, new NodeScripts(), shared.longReads(), shared.replies().account(), registry),
        backend,
        commands,
        new RedisMetrics(registry, () -> 1, new ExpiryCounts()),
        new SubscriptionFence(http.shared(), () -> true));
  }

  private Session session(TestServer http) {
    InetSocketAddress address = new InetSocketAddress("127.0.0.1", 1);
    ConnectionUser user = http.shared().access().userOf(address, Optional::empty);
    ConnectionMemory memory = new ConnectionMemory(http.shared().budget(), VALUE_BYTES, user);
    return new Session(1, address, LocalEndpoint.plain(address), user, memory, tasks::add);
  }

  private static Request request(String... arguments) {
    List<Bytes> bytes = List.of(arguments).stream().map(Bytes::utf8).toList();
    return new Request(bytes, Optional.empty(), 100, 0);
  }

  private void takeReplies() throws IOException {
    assertThat(replies.writeTo(new Taker())).isTrue();
  }

  /** Takes as much as it has room for. */
  private static final class Taker implements GatheringByteChannel {
    private long freeBytes = Long.MAX_VALUE;
    private long taken;
    private final StringBuilder text = new StringBuilder();

    @Override
    public int write(ByteBuffer from) {
      int count = (int) Math.min(freeBytes, from.remaining());
      if (count < 100) {
        text.append(StandardCharsets.ISO_8859_1.decode(from.slice(from.position(), count)));
      }
      from.position(from.position() + count);
      freeBytes -= count;
      taken += count;
      return count;
    }

    @Override
    public long write(ByteBuffer[] from, int offset, int length) {
      long count = 0;
      for (int i = offset; i < offset + length; i++) {
        count += write(from[i]);
      }
      return count;
    }

    @Override
    public long write(ByteBuffer[] from) {
      return write(from, 0, from.length);
    }

    @Override
    public boolean isOpen() {
      return true;
    }

    @Override
    public void close() {}
  }
}
