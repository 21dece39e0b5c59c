package io.raftwood.redis.blocking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.Await;
import io.raftwood.fixtures.InMemoryBlocking;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.failure.OutcomeUnknownException;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.InternalCommand;
import io.raftwood.redis.ReceiptOwner;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.machine.CommandTable;
import io.raftwood.redis.store.RedisStore;
import io.raftwood.slot.Slot;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Blocking calls at three nodes, while leaders change, answers get lost and nodes die. */
class BlockedCallTest {
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final ReceiptOwner OWNER = new ReceiptOwner("n2", 7);

  /** Puts the key {@code q} into the child, and leaves {@code p} in the parent. */
  private static final int CUT = Slot.of(Bytes.utf8("q"));

  private final List<ExecutorService> ioThreads =
      Stream.generate(Executors::newSingleThreadExecutor).limit(3).toList();
  private int connections;
  private InMemoryBlocking cluster = new InMemoryBlocking(true);

  private final class Client implements Caller {
    private final Executor ioThread = ioThreads.get(connections++ % ioThreads.size());
    private final RedisStore store;
    private final BlockedCall call;
    private final CompletableFuture<BlockingReply> response;
    private volatile boolean gone;

    Client(String node, String command) {
      this(node, 0, command);
    }

    Client(String node, int database, String command) {
      store = cluster.store(node);
      List<Bytes> arguments = Stream.of(command.split(" ")).map(Bytes::utf8).toList();
      BlockingCall parsed =
          CommandTable.parse(arguments.get(0).toUtf8(), arguments, database)
              .flatMap(BlockingCall::of)
              .orElseThrow();
      call = new BlockedCall(cluster.blocking(node), parsed, this);
      response = CompletableFuture.supplyAsync(call::start, ioThread).thenCompose(begun -> begun);
    }

    Client blocked() {
      Await.until(LIMIT, () -> "it is blocked: " + response, call::isBlocked);
      return this;
    }

    /** The reply, which the client gets. */
    String reply() {
      response.join().receipt().ifPresent(BlockingReply.Receipt::delivered);
      return text(response.join().reply().orElseThrow());
    }

    @Override
    public Executor executor() {
      return ioThread;
    }

    @Override
    public CompletableFuture<Replicated<RedisReply>> execute(RedisCommand command) {
      return store.execute(command, TestOptions.INLINE);
    }

    @Override
    public boolean isGone() {
      return gone;
    }

    @Override
    public Optional<RedisReply.Error> refusal() {
      return Optional.empty();
    }
  }

  @AfterEach
  void stop() {
    cluster.close();
    ioThreads.forEach(ExecutorService::shutdownNow);
  }

  private static String text(RedisReply reply) {
    if (reply instanceof RedisReply.Array array) {
      return array.replies().stream().map(BlockedCallTest::text).collect(Collectors.joining(" "));
    }
    if (reply instanceof RedisReply.Shaped shaped) {
      return text(new RedisReply.Array(shaped.replies()));
    }
    return reply instanceof RedisReply.Bulk bulk ? bulk.value().toUtf8() : reply.toString();
  }

  private static CompletableFuture<Replicated<Bytes>> unknown() {
    return CompletableFuture.failedFuture(new OutcomeUnknownException("the leader has died"));
  }

  private void awaitSettled(String elements) {
    Await.until(LIMIT, () -> "no receipt is left", () -> cluster.receipts() == 0);
    assertThat(text(cluster.call("lrange q 0 -1"))).isEqualTo(elements);
  }

  @Test
  void theOldestWaitGetsTheFirstElementAndNobodyTakesInVain() {
    List<Client> clients =
        Stream.of("n3", "n1", "n2", "n3").map(n -> new Client(n, "blpop p q 0").blocked()).toList();
    assertThat(cluster.takes()).isZero();

    cluster.call("rpush q a b c");

    assertThat(clients.subList(0, 3)).map(Client::reply).containsExactly("q a", "q b", "q c");
    awaitSettled("");
    assertThat(clients.get(3).call.isBlocked()).isTrue();
    assertThat(cluster.takes()).isEqualTo(3);
  }

  @ParameterizedTest
  @CsvSource({
    "n1, blpop p q 0, rpush q job%d",
    "n2, blmove q r left left 0, rpush q job%d",
    "n1, bzpopmin z 0, zadd z 1 job%d",
    "n2, xreadgroup group g c count 1 block 0 streams s >, xadd s * f job%d"
  })
  void theOldestWaitsOfANodeAreServedInOrderByOneCommit(String node, String pop, String push) {
    cluster.call("xgroup create s g $ mkstream");
    List<Client> clients =
        Stream.generate(() -> new Client(node, pop).blocked()).limit(10).toList();
    CompletableFuture<Void> commit = new CompletableFuture<>();
    for (int i = 0; i < 8; i++) {
      cluster.nextTake(write -> () -> write.get().thenCombine(commit, (done, any) -> done));
    }

    cluster.call(
        "eval "
            + IntStream.range(0, 8)
                .mapToObj(i -> "redis.call('" + push.formatted(i).replace(" ", "','") + "')")
                .collect(Collectors.joining(";"))
            + " 0");

    Await.until(LIMIT, () -> "all takes are in flight", () -> cluster.takes() == 8);
    commit.complete(null);
    IntStream.range(0, 8).forEach(i -> assertThat(clients.get(i).reply()).contains("job" + i));
    assertThat(cluster.takes()).isEqualTo(8);
    assertThat(cluster.messages())
        .map(WaitMessage.LAYOUT::decode)
        .filteredOn(WaitMessage.Wake.class::isInstance)
        .as("the leader wakes its own waits without a message")
        .hasSize(node.equals("n1") ? 0 : 1);
  }

  @Test
  void aBusyWorkerAtTheLeaderNeedsOneReadAndOneWriteForAJob() {
    new Client("n1", "blpop other 0").blocked();
    cluster.call("rpush q" + " a".repeat(50));
    for (int i = 0; i < 50; i++) {
      assertThat(new Client("n1", "blpop p q 0").reply()).isEqualTo("q a");
    }
    assertThat(cluster.takes()).isEqualTo(50);
    assertThat(cluster.sent(InternalCommand.PROBE)).isEqualTo(51);
    assertThat(cluster.messages())
        .map(WaitMessage.LAYOUT::decode)
        .noneMatch(WaitMessage.Wake.class::isInstance);
    awaitSettled("");
  }

  @Test
  void aBusyWorkerQueuesBehindAnOlderWait() {
    new Client("n1", "blpop other 0").blocked();
    Client older = new Client("n2", "blpop q 0").blocked();
    CompletableFuture<Void> arrival = new CompletableFuture<>();
    cluster.nextTake(write -> () -> arrival.thenCompose(any -> write.get()));
    cluster.call("rpush q a");

    new Client("n1", "blpop q 0").blocked();

    arrival.complete(null);
    assertThat(older.reply()).isEqualTo("q a");
  }

  @Test
  void aTakeThatMeetsASplitDoesNotSettleForTheOtherHalf() {
    cluster.call("rpush p a");
    var both =
        new InternalCommand.TakeAndSettle(
            new InternalCommand.Take(
                OWNER, 2, true, Stream.of("blpop", "p", "0").map(Bytes::utf8).toList()),
            0,
            new InternalCommand.Settle(OWNER, 2, List.of()));
    var command =
        new GenericCommand(
            InternalCommand.TAKE_AND_SETTLE.with(both, 0),
            List.of(Bytes.utf8("p")),
            Set.of(CommandFlag.WRITE));
    cluster.split(CUT);

    RedisReply reply = cluster.store("n2").execute(command, TestOptions.INLINE).join().value();

    assertThat(text(reply)).endsWith("p a " + new RedisReply.Number(0));
  }

  @Test
  void waitsFollowTheirKeysAcrossSplits() {
    cluster.call("xgroup create s g $ mkstream");
    List<Client> clients =
        Stream.of(
                "blpop p 0",
                "blpop q 0",
                "blmove q r left left 0",
                "bzpopmin z 0",
                "xread block 0 streams s $",
                "xreadgroup group g c block 0 streams s >")
            .map(call -> new Client("n2", call).blocked())
            .toList();
    Client parted = new Client("n3", "blpop a y 0").blocked();
    cluster.split(CUT);
    cluster.split(CUT + 2);
    assertThat(parted.reply()).contains("CROSSSLOT");
    Stream.of("rpush p a", "rpush q b c", "zadd z 1 d", "xadd s 1-1 e f").forEach(cluster::call);
    assertThat(clients)
        .map(Client::reply)
        .zipSatisfy(
            List.of("p a", "q b", "c", "z d", "s 1-1 e f", "s 1-1 e f"),
            (reply, expected) -> assertThat(reply).startsWith(expected));
    awaitSettled("");
  }

  @Test
  void receiptsFromBeforeASplitAreSettledWhereTheirKeyIs() {
    cluster.call("rpush q a b c");
    Client delivered = new Client("n2", "blpop p q 0");
    delivered.response.join();
    BlockingReply undelivered = new Client("n2", "blpop p q 0").response.join();
    cluster.split(CUT);
    assertThat(new Client("n2", "blpop q 0").reply()).isEqualTo("q c");
    Await.until(LIMIT, () -> "the last pop is settled", () -> cluster.receipts() == 2);
    assertThat(delivered.reply()).isEqualTo("q a");
    undelivered.receipt().orElseThrow().putBack();
    awaitSettled("b");
  }

  @ParameterizedTest
  @CsvSource({"blpop q 0, q a, b", "blpop p q 0, CROSSSLOT, a b"})
  void aSplitDuringAnUnknownOutcomeLosesNoElement(String call, String reply, String left) {
    cluster.call("rpush q a b");
    cluster.nextTake(write ->
        () -> write.get().thenRun(() -> cluster.split(CUT)).thenCompose(done -> unknown()));
    assertThat(new Client("n2", call).reply()).contains(reply);
    awaitSettled(left);
  }

  @Test
  void waitsAndReceiptsOfAPinnedDatabaseGoWithItsPin() {
    int pinned = InMemoryBlocking.PINNED;
    Client waiting = new Client("n3", pinned, "blpop a y 0").blocked();
    cluster.call(pinned, "rpush p a b c");
    BlockingReply undelivered = new Client("n2", pinned, "blpop p 0").response.join();
    cluster.nextTake(write ->
        () ->
            write
                .get()
                .thenRun(() -> cluster.split(CUT))
                .thenRun(cluster::receipts)
                .thenCompose(trimmed -> unknown()));
    assertThat(new Client("n2", pinned, "blmove p r left left 0").reply()).isEqualTo("b");
    undelivered.receipt().orElseThrow().putBack();
    cluster.call(pinned, "rpush a job");
    assertThat(waiting.reply()).isEqualTo("a job");
    awaitSettled("");
    assertThat(text(cluster.call(pinned, "lrange p 0 -1"))).isEqualTo("a c");
  }

  @Test
  void aTimeoutOnEmptyKeysWritesNothing() {
    assertThat(new Client("n2", "brpop q 0.01").reply()).isEqualTo(text(RedisReply.NO_ARRAY));
    assertThat(cluster.takes()).isZero();
  }

  @Test
  void theShortestTimeoutStillFindsAnElement() {
    cluster.call("rpush q a");
    assertThat(new Client("n2", "brpop q 0.0001").reply()).isEqualTo("q a");
  }

  @Test
  void aWaitOutlivesItsLeaderAndATimeWithoutOne() {
    Client early = new Client("n3", "blpop q 0").blocked();
    cluster.lead(Optional.empty());
    Client during = new Client("n3", "blpop r 0");
    assertThat(new Client("n2", "blpop q 0.01").reply()).isEqualTo(text(RedisReply.NO_ARRAY));
    cluster.call("rpush q a");
    cluster.call("rpush r b");

    cluster.lead(Optional.of("n2"));

    assertThat(List.of(early, during)).map(Client::reply).containsExactly("q a", "r b");
  }

  @Test
  void theWaitsOfADeadNodeHoldUpNobody() {
    IntStream.range(0, 100).forEach(i -> new Client("n2", "blpop q 0").blocked());
    Client last = new Client("n3", "blpop q 0").blocked();
    cluster.cutOff("n2");

    cluster.call("rpush q a");

    assertThat(last.reply()).isEqualTo("q a");
  }

  @Test
  void afterAnUnknownOutcomeTheSameElementComes() {
    cluster.call("rpush q a b c");
    cluster.nextTake(write -> () -> write.get().thenCompose(done -> unknown()));
    assertThat(new Client("n2", "blpop q 0").reply()).isEqualTo("q a");
    cluster.nextTake(write -> () -> write.get().thenCompose(done -> unknown()));
    assertThat(new Client("n2", "blmove q busy left left 0").reply()).isEqualTo("b");

    awaitSettled("c");
    assertThat(text(cluster.call("lrange busy 0 -1"))).isEqualTo("b");
  }

  @Test
  void aCopyOfATakeThatComesLateTakesNothing() {
    cluster.call("rpush q a b");
    CompletableFuture<Supplier<CompletableFuture<Replicated<Bytes>>>> delayed =
        new CompletableFuture<>();
    cluster.nextTake(write -> {
      delayed.complete(write);
      return BlockedCallTest::unknown;
    });
    assertThat(new Client("n2", "blpop q 0").reply()).isEqualTo("q a");
    awaitSettled("b");

    assertThat(delayed.join().get()).isCompleted();

    assertThat(text(cluster.call("lrange q 0 -1"))).isEqualTo("b");
  }

  @Test
  void whatWasPoppedForAClientThatHasGoneGoesToTheNext() {
    Client first = new Client("n2", "blpop q 0").blocked();
    Client second = new Client("n3", "blpop q 0").blocked();
    cluster.nextTake(write -> () -> write.get().whenComplete((done, no) -> first.gone = true));

    cluster.call("rpush q a");

    assertThat(second.reply()).isEqualTo("q a");
    assertThat(first.response.join().reply()).isEmpty();
    awaitSettled("");
  }

  @Test
  void aMoveWhoseOutcomeStaysUnknownSaysSo() {
    Client client = new Client("n2", "brpoplpush q busy 0").blocked();
    cluster.nextTake(write -> {
      client.gone = true;
      return BlockedCallTest::unknown;
    });

    cluster.call("rpush q a");

    assertThatThrownBy(client.response::join).hasCauseInstanceOf(OutcomeUnknownException.class);
  }

  @Test
  void theLeaderPutsBackWhatANodeHeldThatRestartedOrWasRemoved() {
    cluster.call("rpush q a b c");
    new Client("n2", "blpop q 0").response.join();
    new Client("n3", "brpop q 0").response.join();

    cluster.start("n2");
    cluster.remove("n3");

    awaitSettled("a b c");
  }

  @Test
  void theLeaderPutsBackWhatASilentNodeHoldsButNotWhatALiveOneDoes() {
    cluster.call("rpush q a b c");
    Client live = new Client("n2", "blpop q 0");
    live.response.join();
    new Client("n3", "brpop q 0").response.join();

    cluster.cutOff("n3");

    Await.until(LIMIT, () -> "one receipt is left", () -> cluster.receipts() == 1);
    assertThat(live.reply()).isEqualTo("q a");
    awaitSettled("b c");
  }

  @Test
  void aSettingDropsThemInstead() {
    cluster.close();
    cluster = new InMemoryBlocking(false);
    cluster.call("rpush q a b");
    new Client("n2", "blpop q 0").response.join();

    cluster.start("n2");

    awaitSettled("b");
  }
}
