package io.raftwood.kv.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.Change;
import io.raftwood.change.ChangeKind;
import io.raftwood.change.ChangePosition;
import io.raftwood.change.ChangeRing;
import io.raftwood.change.ChangeType;
import io.raftwood.change.PendingChanges;
import io.raftwood.fixtures.ChangeFollower;
import io.raftwood.fixtures.KvModel;
import io.raftwood.fixtures.KvModel.Held;
import io.raftwood.fixtures.SortedMapView;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvCommandCodec;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordKind;
import io.raftwood.kv.row.RecordMove;
import io.raftwood.level.Feature;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.storage.OverlayBatch;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** What the machine reports, against what plain maps hold before and after each command. */
class RecordChangesTest {
  private static final int STEPS = 3000;

  private final SplittableRandom random = new SplittableRandom(20261222);
  private final KvModel model = new KvModel();
  private final KvSteps steps = new KvSteps(random, model);
  private final KvMachine machine = new KvMachine();
  private final OverlayBatch batch = new OverlayBatch(new SortedMapView());
  private final PendingChanges pending = new PendingChanges();
  private final ChangeRing ring = new ChangeRing(() -> 1 << 20);
  private final ChangeFollower follower = new ChangeFollower(ChangePosition.behind(0));
  private final Map<ChangeType, Integer> seen = new EnumMap<>(ChangeType.class);
  private long clock = 1_700_000_000_000L;
  private long revision;
  private boolean raised;

  @Test
  void tellsExactlyWhatEachCommandChanges() {
    for (int step = 0; step < STEPS; step++) {
      clock += random.nextInt(4) == 0 ? 1000L * random.nextInt(5) : 0;
      KvCommand command = steps.command();
      Map<RecordId, Held> before = held();
      revision++;
      command.dispatch(model.at(revision, clock));
      List<Change> changes = apply(command, step < STEPS / 2 ? 1 : Feature.RECORDS_BY_NAME.level());
      assertThat(changes.stream().map(RecordChangesTest::anywhere))
          .as("step %d %s", step, command)
          .containsExactlyInAnyOrderElementsOf(expected(before));
      changes.forEach(change -> seen.merge(change.type(), 1, Integer::sum));
    }
    assertThat(seen.get(ChangeType.PUT)).isGreaterThan(500);
    assertThat(seen.get(ChangeType.DELETED)).isGreaterThan(100);
    assertThat(seen.get(ChangeType.EXPIRED)).isGreaterThan(50);
    assertThat(follower.present()).hasSameSizeAs(held());
  }

  /** In the middle of the run records begin to move: nobody who watches is told. */
  private List<Change> apply(KvCommand command, int level) {
    if (level > FeatureLevel.FIRST && !raised) {
      raised = true;
      machine.raised(context(level), FeatureLevel.FIRST);
      while (RecordMove.isInProgress(batch)) {
        machine.apply(context(level), KvCommandCodec.encode(new KvCommand.MoveRecords(10)));
      }
      assertThat(pending.mark()).isZero();
    }
    machine.apply(context(level), KvCommandCodec.encode(command));
    ring.add(pending, revision);
    pending.clear();
    return follower.follow(ring);
  }

  private ApplyContext context(int level) {
    pending.begin(revision, clock);
    return new ApplyContext(batch, revision, clock, level, pending);
  }

  private Map<RecordId, Held> held() {
    Map<RecordId, Held> held = new HashMap<>();
    model.records().forEach(record -> held.put(record.id(), record));
    return held;
  }

  private List<Change> expected(Map<RecordId, Held> before) {
    List<Change> expected = new ArrayList<>();
    Map<RecordId, Held> after = held();
    before.forEach((id, old) -> {
      boolean written = after.containsKey(id) && after.get(id).modRevision() == revision;
      boolean expired = old.expiryMillis() != 0 && old.expiryMillis() <= clock;
      if (written && expired || !after.containsKey(id)) {
        ChangeType type = expired ? ChangeType.EXPIRED : ChangeType.DELETED;
        expected.add(change(type, old, Optional.empty()));
      }
    });
    after.values().stream()
        .filter(record -> record.modRevision() == revision)
        .forEach(record -> expected.add(change(ChangeType.PUT, record, value(record))));
    return expected;
  }

  private static Optional<Bytes> value(Held record) {
    return Optional.of(record.value()).filter(value -> record.id().kind() != RecordKind.SET_MEMBER);
  }

  private static Change anywhere(Change change) {
    return new Change(
        change.type(),
        change.kind(),
        change.table(),
        change.name(),
        change.version(),
        change.value(),
        change.valueBytes(),
        change.expiryMillis(),
        change.timeMillis(),
        ChangePosition.FIRST,
        false);
  }

  private Change change(ChangeType type, Held record, Optional<Bytes> value) {
    RecordId id = record.id();
    return new Change(
        type,
        ChangeKind.of(id.kind().number()),
        id.table(),
        id.name(),
        record.version(),
        value,
        value.map(Bytes::length).orElse(0),
        type.isPut() ? record.expiryMillis() : 0,
        clock,
        ChangePosition.FIRST,
        false);
  }
}
