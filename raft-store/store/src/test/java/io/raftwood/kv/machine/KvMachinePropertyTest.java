package io.raftwood.kv.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.ExtremeValues;
import io.raftwood.fixtures.MeteredGroup;
import io.raftwood.fixtures.MeteredGroup.Request;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvCommandCodec;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvQueryCodec;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvResultCodec;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordKind;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.transaction.Expectation;
import io.raftwood.raft.transaction.Transaction;
import io.raftwood.raft.transaction.TransactionCodec;
import io.raftwood.raft.transaction.TransactionResult;
import io.raftwood.slot.SlotRange;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Whatever the codecs take, the machine carries out: without an exception, within its bound. */
@Tag("compute")
class KvMachinePropertyTest {
  /** Mostly for a sorted set's member, which moves in the rank tree. */
  private static final int ROWS_PER_RECORD = 300;

  /** Records of each kind: a request that walks over all of them breaks its bound. */
  private static final int BALLAST = 1000;

  private static final Bytes SCORES = Bytes.utf8("b");

  /** A listing may look at each slot, and at the records that have expired. */
  private static final long LISTING_RECORDS = 10;

  private final MeteredGroup group = new MeteredGroup(List.of(new KvMachine()), ROWS_PER_RECORD);
  private ExtremeValues values;

  @ParameterizedTest
  @MethodSource(ExtremeValues.SEEDS)
  void extremeRequestsStayWithinTheirBounds(long seed) {
    draw(new ExtremeValues(seed, KvLimits.TABLE_BYTES_MAX, KvLimits.KEY_BYTES_MAX));
    for (int i = 0; i < BALLAST; i++) {
      Bytes name = Bytes.utf8("ballast-" + i);
      run(request(new KvCommand.Put(RecordId.key(name), name, 0, 0)));
      run(request(new KvCommand.Put(RecordId.field(Bytes.utf8("a"), name), name, 0, 0)));
      RecordId member = RecordId.scored(SCORES, name);
      run(request(new KvCommand.SetScore(member, KvCommand.ScoreChange.SET, i % 7, 0, 0)));
    }
    group.atEachLevel(100, this::round);
  }

  @ParameterizedTest
  @MethodSource(ExtremeValues.SEEDS)
  void soDoTheLongestMembersAndValues(long seed) {
    draw(new ExtremeValues(seed, KvLimits.MEMBER_BYTES_MAX, KvLimits.VALUE_BYTES_MAX));
    group.atEachLevel(3, this::round);
  }

  /** A batch can name one record a thousand times. */
  @ParameterizedTest
  @EnumSource(names = {"KEY", "HASH_FIELD"})
  void whatLeavesALongValueAsItIsDoesNotReadIt(RecordKind kind) {
    RecordId id = new RecordId(kind, kind.inTable() ? SCORES : Bytes.EMPTY, Bytes.utf8("long"));
    Bytes one = Bytes.utf8("1");
    group.atEachLevel(0, () -> {});
    run(request(new KvCommand.Put(id, Bytes.wrap(new byte[100_000]), 0, 0)));
    assertUnread(request(new KvCommand.Put(id, one, 0, 2)), KvResult.VersionMismatch.class);
    assertUnread(request(new KvCommand.Delete(id, 2)), KvResult.VersionMismatch.class);
    assertUnread(request(new KvCommand.Expire(id, 5, false, 2)), KvResult.VersionMismatch.class);
    assertUnread(request(new KvCommand.Expire(id, 0, false, 0)), KvResult.NoExpiry.class);
    assertUnread(request(new KvQuery.Exist(id)), KvResult.Exists.class);
    if (kind.inTable()) {
      assertUnread(request(new KvCommand.Increment(id, 1, 0, 0)), KvResult.NotANumber.class);
    }
    assertUnread(request(new KvCommand.Put(id, one, 0, 1)), KvResult.Stored.class);
    assertUnread(request(new KvQuery.Get(id)), KvResult.Found.class);
  }

  @Test
  void conditionsCannotHaveALongValueReadWithoutEnd() {
    RecordId id = RecordId.key(Bytes.utf8("long"));
    group.atEachLevel(0, () -> {});
    run(request(new KvCommand.Put(id, Bytes.wrap(new byte[4 << 20]), 0, 0)));
    Query get = new Query(Family.KV.id(), KvQueryCodec.encode(new KvQuery.Get(id)));
    assertThat(resultOf(250, get)).isInstanceOf(TransactionResult.Done.class);
    assertThat(resultOf(260, get)).isInstanceOf(TransactionResult.TooLong.class);
  }

  private TransactionResult resultOf(int conditions, Query query) {
    Transaction.Condition exists = new Transaction.Condition(true, query, Expectation.EXISTS);
    Transaction transaction =
        new Transaction(Collections.nCopies(conditions, exists), List.of(), List.of());
    Bytes payload = TransactionCodec.encode(transaction);
    Request request = Request.command("conditions", Family.TRANSACTION.id(), payload, conditions);
    return TransactionCodec.result(group.run(request).orElseThrow());
  }

  private void assertUnread(Request request, Class<? extends KvResult> expected) {
    assertThat(group.run(request).map(KvResultCodec::decode)).containsInstanceOf(expected);
    assertThat(group.longRowBytes()).as("%s", request.shown()).isZero();
  }

  private void draw(ExtremeValues drawn) {
    values = drawn;
    values.use(RecordId.class, this::id);
    List<SlotRange> slots = List.of(SlotRange.ALL, new SlotRange(0, 0), new SlotRange(1023, 1024));
    values.use(SlotRange.class, () -> values.oneOf(slots));
  }

  private RecordId id() {
    RecordKind kind = values.oneOf(List.of(RecordKind.values()));
    return new RecordId(kind, kind.inTable() ? values.bytes() : Bytes.EMPTY, values.bytes());
  }

  private void round() {
    for (int i = 0; i < 4; i++) {
      run(request(values.accepted(KvCommand.class, KvCommandCodec::encode)));
    }
    run(request(values.accepted(KvQuery.class, KvQueryCodec::encode)));
    group.runTransaction(values, this::step, this::look);
  }

  private void run(Request request) {
    group.run(request).ifPresent(KvResultCodec::decode);
  }

  private Request step() {
    return values.oneIn(4)
        ? look()
        : request(values.accepted(KvCommand.class, KvCommandCodec::encode));
  }

  private Request look() {
    Class<? extends KvQuery> kind = values.oneIn(2) ? KvQuery.Get.class : KvQuery.Exist.class;
    return request(values.accepted(kind, KvQueryCodec::encode));
  }

  private static Request request(KvCommand command) {
    long records = 1;
    if (command instanceof KvCommand.PurgeExpired purge) {
      records += purge.limit();
    } else if (command instanceof KvCommand.MoveRecords move) {
      records += move.limit();
    } else if (command instanceof KvCommand.DeleteRange range) {
      records += range.limit();
    }
    return Request.command(command, Family.KV.id(), KvCommandCodec.encode(command), records);
  }

  private static Request request(KvQuery query) {
    return Request.query(query, Family.KV.id(), KvQueryCodec.encode(query), records(query));
  }

  /** Only listings by slot walk over what their offset leaves out. */
  private static long records(KvQuery query) {
    if (query instanceof KvQuery.RangeByRank page) {
      return 2L + page.size();
    } else if (query instanceof KvQuery.RangeByScore page) {
      return 3L + page.size();
    } else if (query instanceof KvQuery.ListRecords page) {
      return LISTING_RECORDS + page.offset() + page.size();
    } else if (query instanceof KvQuery.ListTable page) {
      return LISTING_RECORDS + page.offset() + page.size();
    } else if (query instanceof KvQuery.Scan page) {
      return LISTING_RECORDS + page.size();
    } else if (query instanceof KvQuery.Range page) {
      return LISTING_RECORDS + page.limit();
    } else if (query instanceof KvQuery.CountTables page) {
      return 1L + page.size();
    }
    return query instanceof KvQuery.CountRange ? KvLimits.COUNTED_RECORDS_MAX : 1;
  }
}
