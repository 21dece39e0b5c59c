package io.raftwood.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordItem;
import io.raftwood.kv.Ttl;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.raft.Command;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.apply.Position;
import io.raftwood.raft.failure.OutcomeUnknownException;
import io.raftwood.raft.failure.SlotsMovedException;
import io.raftwood.slot.RoutingKey;
import io.raftwood.slot.SlotRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReplicatedRestoreStoreTest {
  private static final Bytes ID = Bytes.wrap(new byte[RestoreCommand.ID_BYTES]);
  private static final int CUT = 512;

  private final RequestOptions options =
      new RequestOptions(
          ReadConsistency.LINEARIZABLE,
          false,
          Deadline.after(Duration.ofHours(1)),
          Optional.empty(),
          Runnable::run);

  /** One group that splits before it takes a certain command. */
  private static final class Splitting implements ReplicatedRestoreStore.Client {
    final Map<String, RestoredGroup> groups =
        Map.of("parent", new RestoredGroup(), "child", new RestoredGroup());
    final RestoreStore store = new ReplicatedRestoreStore(this, List.of(RestoredGroup.ARCHIVE));
    int ruleEpoch;
    IntConsumer meanwhile = left -> {};
    private int commandsLeft;

    Splitting(int commandsBefore) {
      commandsLeft = commandsBefore;
    }

    @Override
    public List<String> groups() {
      return List.of("parent", "child").subList(0, 1 + slotEpoch());
    }

    @Override
    public int slotEpoch() {
      return commandsLeft < 0 ? 1 : 0;
    }

    @Override
    public int ruleEpoch() {
      return ruleEpoch;
    }

    @Override
    public String groupOf(RoutingKey key) {
      return slotEpoch() > 0 && key.placement(SlotRule.HASH_TAGS) >= CUT ? "child" : "parent";
    }

    @Override
    public CompletableFuture<Bytes> write(String group, Command command, RequestOptions sent) {
      meanwhile.accept(commandsLeft--);
      return sent.plannedAt().orElse(1) < slotEpoch()
          ? CompletableFuture.failedFuture(new SlotsMovedException(group))
          : CompletableFuture.completedFuture(groups.get(group).apply(command));
    }
  }

  private static List<Bytes> items(int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> RecordId.key(Bytes.utf8("{up}" + i)))
        .map(id -> new RecordItem(id, 1, 1, 0, Bytes.utf8("v")).encode())
        .toList();
  }

  @Test
  void theItemsThatAreLeftFollowTheirTagAcrossASplit() {
    Splitting cluster = new Splitting(1);
    List<Bytes> items = items(2500);
    assertThat(cluster.store.put(ID, RestoreRule.IMPORT, 1, items, false, options).join())
        .isEqualTo(new RestoreResult(RestoreResult.Status.DONE, 2500, 0, 0, 0, 0));
    assertThat(cluster.groups.get("parent").items(1 << 20)).hasSize(1000);
    assertThat(cluster.groups.get("child").items(1 << 20)).hasSize(1500);
  }

  private static List<Bytes> members(int count) {
    return IntStream.range(0, count)
        .mapToObj(i ->
            new ElementItem(
                    ObjectType.SET, Bytes.utf8("{up}"), 0, 0, 0, Bytes.utf8("m" + i), Bytes.EMPTY)
                .encode())
        .toList();
  }

  @Test
  void aWholeKeyIsNeverDividedBetweenCommands() {
    Splitting cluster = new Splitting(1);
    List<Bytes> tooMany = members(RestoreCommand.KEY_ITEMS_MAX + 1);
    assertThatThrownBy(() -> cluster.store.put(ID, RestoreRule.KEEP, 1, tooMany, false, options))
        .isInstanceOf(MalformedBytesException.class);
    List<Bytes> items = new ArrayList<>(items(1000));
    items.addAll(900, members(500));
    assertThat(cluster.store.put(ID, RestoreRule.KEEP, 1, items, false, options).join().written())
        .isEqualTo(1001);
    assertThat(cluster.groups.get("parent").items(1 << 20)).hasSize(1400);
  }

  @Test
  void anIdempotencyKeyCoversAllItemsUnderOneSlotRule() {
    Splitting cluster = new Splitting(9);
    RequestOptions keyed = options.withKey(Optional.of(Bytes.utf8("key")));
    for (int attempt = 0; attempt < 2; attempt++) {
      assertThat(
              cluster
                  .store
                  .put(ID, RestoreRule.IMPORT, 1, items(2500), false, keyed)
                  .join()
                  .written())
          .isEqualTo(2500);
    }
    cluster.ruleEpoch++;
    assertThat(
            cluster
                .store
                .put(ID, RestoreRule.IMPORT, 1, items(2501), false, keyed)
                .join()
                .written())
        .isEqualTo(1);
    List<Bytes> tooMany = items(RestoreCommand.ITEMS_MAX + 1);
    assertThatThrownBy(() -> cluster.store.put(ID, RestoreRule.IMPORT, 1, tooMany, false, keyed))
        .isInstanceOf(MalformedBytesException.class);
    assertThatThrownBy(
            () -> cluster.store.put(ID, RestoreRule.CONTINUE, 1, members(1), false, options))
        .isInstanceOf(MalformedBytesException.class);
  }

  @Test
  void theResultForOneHalfOfASplitDoesNotStandForBoth() {
    Splitting cluster = new Splitting(9);
    RequestOptions keyed = options.withKey(Optional.of(Bytes.utf8("key")));
    // A node that knows the split has reached only the parent. The retry's node does not know it.
    cluster.store.put(ID, RestoreRule.CONTINUE, 1, items(2), false, keyed).join();
    assertThatThrownBy(cluster.store.put(ID, RestoreRule.CONTINUE, 1, items(3), false, keyed)::join)
        .hasCauseInstanceOf(OutcomeUnknownException.class);
  }

  @Test
  void noClientWritesWithAnOldRevisionWhileARestoreBegins() {
    RecordId id = RecordId.key(Bytes.utf8("k"));
    for (int before = 0; before < 5; before++) {
      Splitting cluster = new Splitting(99);
      RestoredGroup group = cluster.groups.get("parent");
      int moment = 99 - before;
      cluster.meanwhile =
          left -> {
            if (left == moment) {
              group.apply(new KvCommand.Put(id, Bytes.utf8("v"), Ttl.capped(0), 0));
            }
          };

      boolean begun =
          cluster.store.begin(ID, 5000, 1, options).join().status() == RestoreResult.Status.DONE;

      assertThat(group.items(1 << 20))
          .allMatch(item -> !begun || RecordItem.decode(item).modRevision() > 5000);
    }
  }

  @Test
  void aRefusedRestoreLeavesTheRevision() {
    Splitting cluster = new Splitting(99);
    RestoredGroup group = cluster.groups.get("parent");
    cluster.store.put(ID, RestoreRule.IMPORT, 1, items(1), false, options).join();

    assertThat(cluster.store.begin(ID, 5000, 1, options).join().status())
        .isEqualTo(RestoreResult.Status.NOT_EMPTY);
    assertThat(Position.read(group.tablet).revision()).isLessThan(10);
  }

  @Test
  void aRestoreBeginsInBothHalvesOfASplitThatOvertakesIt() {
    Splitting cluster = new Splitting(0);
    cluster.store.begin(ID, 1, 1, options).join();
    assertThat(
            cluster
                .store
                .put(ID, RestoreRule.RESTORE, 1, items(3), false, options)
                .join()
                .written())
        .isEqualTo(3);
  }
}
