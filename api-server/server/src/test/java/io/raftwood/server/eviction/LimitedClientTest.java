package io.raftwood.server.eviction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.kv.DatabasePayload;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvCommandCodec;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvStore;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.ReplicatedKvGroups;
import io.raftwood.kv.redis.DatabaseLimit;
import io.raftwood.kv.redis.EvictionPolicy;
import io.raftwood.memory.ByteBudget;
import io.raftwood.raft.Bundle;
import io.raftwood.raft.Command;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.Family;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.Query;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.DatabaseFullException;
import io.raftwood.raft.transaction.Transaction;
import io.raftwood.raft.transaction.TransactionResult;
import io.raftwood.raft.transaction.Transactions;
import io.raftwood.redis.eviction.EvictionHost;
import io.raftwood.redis.eviction.Evictor;
import io.raftwood.redis.eviction.LimitGate;
import io.raftwood.redis.eviction.UsageReport;
import io.raftwood.slot.RoutingKey;
import io.raftwood.slot.SlotRange;
import io.raftwood.slot.SlotRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What reaches the groups while databases 0 and 3 evict, and are full. */
class LimitedClientTest {
  private static final long FULL = 2000;
  private static final Bytes NAME = Bytes.utf8("n");
  private static final KvCommand PUT = new KvCommand.Put(RecordId.key(NAME), NAME, 0, 0);
  private static final KvCommand DEL = new KvCommand.Delete(RecordId.key(NAME), 0);
  private static final KvCommand HSET = new KvCommand.Put(RecordId.field(NAME, NAME), NAME, 0, 0);

  private final LimitGate gate = new LimitGate();
  private final Node node = new Node();
  private final Evictor evictor = new Evictor(node, gate);
  private final LimitedClient client = new LimitedClient(gate, node, node, Gathered::new);
  private final List<Bytes> sent = new ArrayList<>();
  private long reads;

  @BeforeEach
  void fill() {
    report(FULL, 0);
  }

  @Test
  void aWriteWaitsForRoomUnlessItAddsNothingThatCounts() {
    send(3, HSET);
    send(0, PUT);
    assertThat(sent).isEmpty();
    send(3, DEL);
    send(0, HSET);
    send(4, PUT);
    assertThat(sent).hasSize(3);
    report(0, 0);
    assertThat(sent).hasSize(5);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void nothingOvertakesAWaitingWriteOfABundle(boolean atomic) {
    bundled(atomic, PUT, DEL, HSET);
    assertThat(sent).isEmpty();
    report(0, 0);
    assertThat(sent).containsExactly(encoded(PUT), encoded(DEL), encoded(HSET));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void withoutRoomOnlyTheRemovalsOfABundleThatIsNotAtomicGoOn(boolean atomic) {
    List<CompletableFuture<?>> replies = bundled(atomic, PUT, DEL, HSET);
    report(FULL, FULL);
    assertThat(sent).isEqualTo(atomic ? List.of() : List.of(encoded(DEL)));
    assertThat(replies).map(CompletableFuture::isDone).containsExactly(true, atomic, true);
    assertThatThrownBy(replies.getFirst()::join).hasCauseInstanceOf(DatabaseFullException.class);
  }

  @Test
  void readsOfKeysAreUses() {
    for (RecordId id : List.of(RecordId.key(NAME), RecordId.field(NAME, Bytes.utf8("f")))) {
      var unused = records(3).query(new KvQuery.Get(id), TestOptions.INLINE);
    }
    report(0, 0);
    assertThat(reads).isEqualTo(1);
  }

  private KvStore records(int database) {
    return client.stores(database, new ReplicatedKvGroups(null), null).records();
  }

  private void send(int database, KvCommand command) {
    assertThat(write(database, command, Optional.empty())).isNotDone();
  }

  private CompletableFuture<?> write(int database, KvCommand command, Optional<Bundle> bundle) {
    Deadline far = Deadline.after(Duration.ofHours(1));
    return records(database)
        .execute(
            command,
            new RequestOptions(
                ReadConsistency.LEASE, false, far, Optional.empty(), Runnable::run, bundle));
  }

  private List<CompletableFuture<?>> bundled(boolean atomic, KvCommand... commands) {
    Bundle bundle = client.bundle();
    List<CompletableFuture<?>> replies = new ArrayList<>();
    for (KvCommand command : commands) {
      replies.add(write(3, command, Optional.of(bundle)));
    }
    if (atomic) {
      assertThat(bundle.split()).isEmpty();
    }
    bundle.send();
    return replies;
  }

  private static Bytes encoded(KvCommand command) {
    Command plain = Command.of(Family.KV.id(), KvCommandCodec.encode(command));
    return DatabasePayload.wrap(3, plain).payload();
  }

  private void report(long bytes, long kept) {
    UsageReport.Age age = new UsageReport.Age(0, true);
    List<UsageReport.Part> parts =
        Stream.of(0, 3)
            .map(database -> new UsageReport.Part("g", 0, database, bytes, true, false, age, kept))
            .toList();
    evictor.receive(UsageReport.LAYOUT.encode(new UsageReport(parts, 0, List.of())));
    evictor.round(0, new ByteBudget(Long.MAX_VALUE));
  }

  /** Leads no group, and gets no reply. */
  private final class Node implements EvictionHost, GroupClient, Transactions {
    @Override
    public List<Group> groups() {
      return List.of(new Group("g", SlotRange.ALL, 0, Optional.empty()));
    }

    @Override
    public SlotRule rule() {
      return SlotRule.WHOLE_NAME;
    }

    @Override
    public CompletableFuture<List<DatabaseLimit>> limits(ReadConsistency consistency) {
      DatabaseLimit limit = new DatabaseLimit(FULL / 2, EvictionPolicy.ALLKEYS_LRU);
      return CompletableFuture.completedFuture(Collections.nCopies(KvLimits.DATABASES, limit));
    }

    @Override
    public Optional<Boolean> allowsFlush() {
      return Optional.of(true);
    }

    @Override
    public void broadcast(UsageReport report) {
      reads += report.reads().size();
    }

    @Override
    public void hurry() {
      // The test decides when rounds run.
    }

    @Override
    public CompletableFuture<Replicated<Bytes>> write(
        RoutingKey key, int family, Bytes command, RequestOptions options) {
      if (options.bundle().isPresent()) {
        return options.bundle().get().add(Optional::empty, Command.of(family, command), options);
      }
      sent.add(command);
      return new CompletableFuture<>();
    }

    @Override
    public CompletableFuture<Replicated<Bytes>> read(
        RoutingKey key, Query query, RequestOptions options) {
      return new CompletableFuture<>();
    }

    @Override
    public CompletableFuture<Replicated<TransactionResult>> execute(
        Supplier<Optional<String>> owner, Transaction transaction, RequestOptions options) {
      throw new AssertionError("no transaction is sent");
    }
  }

  private final class Gathered implements Bundle {
    private final List<Bytes> commands = new ArrayList<>();

    @Override
    public CompletableFuture<Replicated<Bytes>> add(
        Supplier<Optional<String>> owner, Command command, RequestOptions options) {
      commands.add(command.payload());
      return new CompletableFuture<>();
    }

    @Override
    public CompletableFuture<Replicated<Bytes>> add(
        Supplier<Optional<String>> owner, Query query, RequestOptions options) {
      throw new AssertionError("no query is bundled");
    }

    @Override
    public Optional<String> split() {
      return Optional.empty();
    }

    @Override
    public void send() {
      sent.addAll(commands);
    }
  }
}
