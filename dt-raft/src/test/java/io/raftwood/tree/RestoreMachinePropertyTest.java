package io.raftwood.tree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.raftwood.backup.Archive;
import io.raftwood.backup.ArchivePage;
import io.raftwood.backup.RestoreCommand;
import io.raftwood.backup.RestoreMachine;
import io.raftwood.backup.RestoreResult;
import io.raftwood.backup.RestoreRule;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.fixtures.ExtremeValues;
import io.raftwood.fixtures.MeteredGroup;
import io.raftwood.fixtures.MeteredGroup.Request;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvCommandCodec;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordItem;
import io.raftwood.kv.RecordKind;
import io.raftwood.kv.machine.KvMachine;
import io.raftwood.kv.machine.RecordArchive;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.kv.redis.ScoreValue;
import io.raftwood.raft.Family;
import io.raftwood.slot.SlotRule;
import io.raftwood.tree.model.Fanout;
import io.raftwood.tree.model.TreeLimits;
import io.raftwood.tree.structure.TreeItem;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Whatever items a node accepts, the machine puts: without an exception, within its bound. Records
 * and objects can be changed, purged and backed up afterwards.
 */
@Tag("compute")
class RestoreMachinePropertyTest {
  private static final int ROWS_PER_RECORD = 100;
  private static final Bytes ID = Bytes.wrap(new byte[RestoreCommand.ID_BYTES]);
  private static final Archive RECORDS = new RecordArchive();
  private static final Archive TREES = new TreeArchive();

  /** Values of sorted sets' members, of both kinds. */
  private static final List<Bytes> SCORES =
      Stream.of(0, -1, Double.MAX_VALUE, Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY)
          .map(score -> ScoreValue.of(score.doubleValue()))
          .toList();

  private final MeteredGroup group =
      new MeteredGroup(
          List.of(new KvMachine(), new RestoreMachine(List.of(RECORDS, TREES))), ROWS_PER_RECORD);
  private ExtremeValues values;

  @ParameterizedTest
  @MethodSource(ExtremeValues.SEEDS)
  void extremeItemsStayWithinTheirBounds(long seed) {
    values = new ExtremeValues(seed, TreeLimits.KEY_BYTES_MAX, KvLimits.KEY_BYTES_MAX);
    values.use(Bytes.class, () -> values.oneIn(5) ? values.oneOf(SCORES) : values.bytes());
    values.use(RecordId.class, this::id);
    values.use(Fanout.class, () -> Fanout.DEFAULT);
    run(new RestoreCommand.Begin(ID), 1);
    group.atEachLevel(150, this::round);
    run(new RestoreCommand.End(ID), 1);
    assertThatCode(this::backUpRecords).doesNotThrowAnyException();
  }

  @Test
  void anImportThatKeepsALongValueDoesNotReadIt() {
    RecordId id = RecordId.key(Bytes.utf8("long"));
    group.atEachLevel(0, () -> {});
    for (int length : List.of(100_000, 1)) {
      Bytes item = new RecordItem(id, 1, 1, 0, Bytes.wrap(new byte[length])).encode();
      run(new RestoreCommand.Put(ID, RestoreRule.IMPORT, RECORDS.family(), List.of(item)), 1);
    }
    assertThat(group.longRowBytes()).isZero();
  }

  private RecordId id() {
    RecordKind kind = values.oneOf(List.of(RecordKind.values()));
    return new RecordId(kind, kind.inTable() ? values.bytes() : Bytes.EMPTY, values.bytes());
  }

  private void round() {
    RestoreRule rule = values.oneOf(List.of(RestoreRule.values()));
    put(RECORDS, rule, () -> item(RECORDS, RecordItem.class, RecordItem::encode));
    put(RECORDS, rule, () -> item(RECORDS, ElementItem.class, ElementItem::encode));
    put(TREES, RestoreRule.RESTORE, () -> item(TREES, TreeItem.class, TreeItem::encode));
    KvCommand command = values.accepted(KvCommand.class, KvCommandCodec::encode);
    Bytes payload = KvCommandCodec.encode(command);
    group.run(Request.command(command, Family.KV.id(), payload, KvLimits.PURGE_RECORDS_MAX));
  }

  /** A node asks for an item's slot before it sends it on, and so finds out if it is none. */
  private <T> Bytes item(Archive archive, Class<T> type, Function<T, Bytes> codec) {
    return codec.apply(
        values.accepted(
            type,
            item -> {
              try {
                return archive.slotOf(codec.apply(item), SlotRule.HASH_TAGS);
              } catch (MalformedBytesException e) {
                throw new IllegalArgumentException(e);
              }
            }));
  }

  private void put(Archive archive, RestoreRule rule, Supplier<Bytes> drawn) {
    List<Bytes> items =
        values.oneIn(30)
            ? Collections.nCopies(100, drawn.get())
            : Stream.generate(drawn).limit(3).toList();
    run(new RestoreCommand.Put(ID, rule, archive.family(), items), items.size());
  }

  private void run(RestoreCommand command, int records) {
    group
        .run(Request.command(command, Family.RESTORE.id(), command.encode(), records))
        .ifPresent(RestoreResult::decode);
  }

  private void backUpRecords() {
    Optional<Bytes> place = Optional.of(Bytes.EMPTY);
    while (place.isPresent()) {
      ArchivePage page = RECORDS.page(group.view(), place.get(), 1 << 16);
      page.items().forEach(item -> RECORDS.slotOf(item, SlotRule.HASH_TAGS));
      place = page.next();
    }
  }
}
