package io.raftwood.cache.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.raftwood.bytes.Bytes;
import io.raftwood.cache.CacheCommand;
import io.raftwood.cache.CacheCommandCodec;
import io.raftwood.cache.CacheId;
import io.raftwood.cache.CacheQuery;
import io.raftwood.cache.CacheQueryCodec;
import io.raftwood.cache.CacheResult;
import io.raftwood.cache.CacheResultCodec;
import io.raftwood.change.Change;
import io.raftwood.change.ChangeKind;
import io.raftwood.change.ChangePosition;
import io.raftwood.change.ChangeRing;
import io.raftwood.change.ChangeTarget;
import io.raftwood.change.ChangeType;
import io.raftwood.change.PendingChanges;
import io.raftwood.fixtures.ChangeFollower;
import io.raftwood.fixtures.SortedMapView;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.storage.OverlayBatch;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Whoever follows the changes of the cache knows what it holds, whatever is evicted. */
class CacheChangesTest {
  private static final Bytes HASH = Bytes.utf8("hash");
  private static final Bytes KEY = Bytes.utf8("key");

  private final CacheMachine machine = new CacheMachine(new CacheActivity());
  private final OverlayBatch batch = new OverlayBatch(new SortedMapView());
  private final PendingChanges pending = new PendingChanges();
  private final ChangeRing ring = new ChangeRing(() -> 1 << 20);
  private final ChangeFollower follower = new ChangeFollower(ChangePosition.behind(0));
  private long clock = 1_700_000_000_000L;
  private long revision;

  @Test
  void whoFollowsKnowsWhatIsThere() {
    SplittableRandom random = new SplittableRandom(20261222);
    CacheSteps steps = new CacheSteps(random);
    CacheKeeper keeper = new CacheKeeper(new CacheActivity(), 2500);
    Map<ChangeType, Integer> seen = new EnumMap<>(ChangeType.class);
    apply(new CacheCommand.SetBudget(2500));
    for (int step = 0; step < 3000; step++) {
      clock += random.nextInt(4) == 0 ? 700 : 0;
      Optional<CacheCommand> kept =
          keeper.next(batch, clock).map(next -> CacheCommandCodec.decode(next.payload()));
      CacheCommand next =
          random.nextInt(10) == 0 ? kept.orElseGet(steps::command) : steps.command();
      apply(next).forEach(change -> seen.merge(change.type(), 1, Integer::sum));
      if (step % 30 == 0) {
        assertKnown("step " + step + " " + next);
      }
    }
    assertThat(seen).hasSize(ChangeType.values().length);
    assertThat(seen.values()).allMatch(count -> count > 20);
  }

  /** All names that the steps use. */
  private void assertKnown(String where) {
    for (int name = 0; name < 12; name++) {
      Bytes table = Bytes.utf8("n" + name);
      assertKnown(where, CacheId.key(table));
      for (int field = 0; field < 6; field++) {
        assertKnown(where, CacheId.field(table, Bytes.utf8("f" + field)));
      }
    }
  }

  private void assertKnown(String where, CacheId id) {
    Change known = follower.present().get(new ChangeTarget(ChangeKind.CACHE, id.table(), id.key()));
    Bytes reply =
        machine.query(
            new QueryContext(batch, clock), CacheQueryCodec.encode(new CacheQuery.Get(id)));
    if (CacheResultCodec.decode(reply) instanceof CacheResult.Found found) {
      assertThat(known).as("%s: %s", where, id).isNotNull();
      assertThat(known.value()).as("%s: %s", where, id).contains(found.value());
    } else if (known != null) {
      // Its time is over, or that of its hash, and the purge is still to come.
      assertThat(batch.get(CacheRowKeys.name(0, id.inTable() ? id.table() : id.key())))
          .as("%s: %s", where, id)
          .hasValueSatisfying(row -> assertThat(NameRow.decode(row).liveAt(clock)).isFalse());
    }
  }

  @Test
  void aHashThatGoesAsAWholeIsOneChange() {
    apply(new CacheCommand.SetBudget(1 << 20));
    for (int field = 0; field < 5; field++) {
      apply(new CacheCommand.Put(CacheId.field(HASH, Bytes.utf8("f" + field)), KEY, 0));
    }
    assertThat(apply(new CacheCommand.Put(CacheId.key(HASH), KEY, 0)))
        .extracting(Change::type, Change::table, Change::name)
        .containsExactly(
            tuple(ChangeType.DELETED, HASH, Bytes.EMPTY), tuple(ChangeType.PUT, Bytes.EMPTY, HASH));
    assertThat(follower.present()).hasSize(1);
    assertThat(apply(new CacheCommand.Purge(100))).as("what the hash has left").isEmpty();
  }

  @Test
  void aPutOverWhatHasExpiredTellsBoth() {
    apply(new CacheCommand.SetBudget(1 << 20));
    apply(new CacheCommand.Put(CacheId.key(KEY), KEY, 1));
    clock += 1000;
    assertThat(apply(new CacheCommand.Put(CacheId.key(KEY), KEY, 0)))
        .extracting(Change::type)
        .containsExactly(ChangeType.EXPIRED, ChangeType.PUT);
    assertThat(apply(new CacheCommand.Put(CacheId.key(KEY), HASH, 0)))
        .extracting(Change::type)
        .containsExactly(ChangeType.PUT);
  }

  private List<Change> apply(CacheCommand command) {
    revision++;
    pending.begin(revision, clock);
    machine.apply(
        new ApplyContext(batch, revision, clock, FeatureLevel.FIRST, pending),
        CacheCommandCodec.encode(command));
    ring.add(pending, revision);
    pending.clear();
    return follower.follow(ring);
  }
}
