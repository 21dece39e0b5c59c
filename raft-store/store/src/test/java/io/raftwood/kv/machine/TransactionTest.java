package io.raftwood.kv.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryTablet;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvCommandCodec;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvQueryCodec;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvResultCodec;
import io.raftwood.kv.RecordId;
import io.raftwood.level.Feature;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.apply.EntryApplier;
import io.raftwood.raft.entry.BundleCodec;
import io.raftwood.raft.entry.EntryCodec;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.transaction.Expectation;
import io.raftwood.raft.transaction.Transaction;
import io.raftwood.raft.transaction.Transaction.Condition;
import io.raftwood.raft.transaction.Transaction.Step;
import io.raftwood.raft.transaction.TransactionCodec;
import io.raftwood.raft.transaction.TransactionResult;
import io.raftwood.raft.transaction.TransactionResult.Done;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Transactions on records, from the log entry to the rows. */
class TransactionTest {
  private static final RecordId A = RecordId.key(Bytes.utf8("a"));
  private static final RecordId B = RecordId.key(Bytes.utf8("b"));
  private static final RecordId FIELD = RecordId.field(Bytes.utf8("t"), Bytes.utf8("f"));
  private static final RecordId SCORED = RecordId.scored(Bytes.utf8("z"), Bytes.utf8("m"));
  private static final Bytes ONE = Bytes.utf8("1");
  private static final Bytes TWO = Bytes.utf8("2");

  private final InMemoryTablet tablet = new InMemoryTablet("g");
  private final EntryApplier applier = new EntryApplier(List.of(new KvMachine()));
  private long index;

  @BeforeEach
  void raiseTheLevel() {
    apply(new KernelCommand.RaiseLevel(Feature.RECORDS_BY_NAME.level()).toCommand());
  }

  @Test
  void carriesOutOneBranchAndSaysWhichConditionDecided() {
    Transaction swap =
        new Transaction(
            List.of(holds(A, Expectation.EXISTS), holds(A, value(ONE))),
            List.of(put(A, TWO), get(A)),
            List.of(put(A, ONE)));
    assertThat(run(swap)).isEqualTo(new Done(1, List.of(stored(1))));
    assertThat(run(swap)).isEqualTo(new Done(0, List.of(stored(2), found(2, 2, TWO))));
    assertThat(run(swap)).isEqualTo(new Done(2, List.of(stored(3))));
  }

  @Test
  void aRefusedCommandUndoesAllOfIt() {
    run(all(put(A, ONE), put(FIELD, Bytes.utf8("text"))));
    List<Bytes> before = rowsBesidesPosition();
    long revision = applier.position().revision();
    TransactionResult refused =
        run(all(put(A, TWO), delete(B, 0), put(B, TWO), increment(FIELD), put(A, ONE)));
    assertThat(refused)
        .isEqualTo(new TransactionResult.Refused(0, 4, encoded(new KvResult.NotANumber())));
    assertThat(applier.position().revision()).isEqualTo(revision);
    assertThat(rowsBesidesPosition()).isEqualTo(before);
  }

  private List<Bytes> rowsBesidesPosition() {
    List<Bytes> rows = new ArrayList<>();
    try (StorageCursor cursor = tablet.scan(new KeyRange(Bytes.of(0, 1), Optional.empty()))) {
      while (cursor.next()) {
        rows.add(cursor.key());
        rows.add(cursor.value());
      }
    }
    return rows;
  }

  @Test
  void aDeletionThatFindsNothingIsNoRefusalUnlessItWantedAVersion() {
    assertThat(run(all(delete(A, 0)))).isEqualTo(new Done(0, List.of(absent())));
    assertThat(run(all(put(B, ONE), delete(A, 7))))
        .isEqualTo(new TransactionResult.Refused(0, 2, absent()));
    assertThat(read(B)).isEqualTo(absent());
  }

  @Test
  void conditionsLookAtVersionValueAndNumber() {
    run(all(put(A, Bytes.utf8("10")), put(B, Bytes.utf8("ten")), score(SCORED, -5)));
    assertThat(holdsNow(A, version(1))).isTrue();
    assertThat(holdsNow(A, version(2))).isFalse();
    assertThat(holdsNow(A, version(0))).isFalse();
    assertThat(holdsNow(FIELD, version(0))).isTrue();
    assertThat(holdsNow(FIELD, Expectation.EXISTS)).isFalse();
    assertThat(holdsNow(A, value(Bytes.utf8("10")))).isTrue();
    assertThat(holdsNow(A, value(Bytes.utf8("1")))).isFalse();
    assertThat(holdsNow(A, between(10, 10))).isTrue();
    assertThat(holdsNow(A, between(11, 99))).isFalse();
    assertThat(holdsNow(A, between(-1, 9))).isFalse();
    assertThat(holdsNow(B, between(Long.MIN_VALUE, Long.MAX_VALUE))).isFalse();
    assertThat(holdsNow(FIELD, between(Long.MIN_VALUE, Long.MAX_VALUE))).isFalse();
    assertThat(holdsNow(SCORED, between(-5, -5))).isTrue();
  }

  @Test
  void conditionsLookAtRecordsThatExpire() {
    run(all(step(new KvCommand.Put(A, Bytes.utf8("10"), 5, 0))));
    assertThat(holdsNow(A, Expectation.EXISTS)).isTrue();
    assertThat(holdsNow(A, version(1))).isTrue();
    assertThat(holdsNow(A, between(10, 10))).isTrue();
  }

  /** Both the condition and its opposite are asked: exactly one of them holds. */
  private boolean holdsNow(RecordId id, Expectation expected) {
    boolean holds = run(conditional(true, id, expected)).equals(new Done(0, List.of()));
    boolean not = run(conditional(false, id, expected)).equals(new Done(0, List.of()));
    assertThat(not).isNotEqualTo(holds);
    return holds;
  }

  private static Transaction conditional(boolean holds, RecordId id, Expectation expected) {
    return new Transaction(List.of(condition(holds, id, expected)), List.of(), List.of());
  }

  @Test
  void resultsBeyondTheBoundChangeNothing() {
    int half = Transaction.RESULTS_BYTES_MAX / 2;
    run(all(put(A, Bytes.wrap(new byte[half]))));
    assertThat(run(all(put(B, ONE), get(A), get(A)))).isEqualTo(new TransactionResult.TooLong());
    assertThat(read(B)).isEqualTo(absent());
    assertThat(run(all(put(B, ONE), get(A)))).isInstanceOf(Done.class);
    assertThat(read(B)).isEqualTo(found(1, 2, ONE));
  }

  /** An entry can have ten thousands of them: their results would not fit into memory together. */
  @Test
  void whatHasNoRoomBesideOthersChangesNothingAndCanBeSentAgain() {
    run(all(put(A, Bytes.wrap(new byte[1 << 19]))));
    Command reads = command(Optional.empty(), all(get(A)));
    Command last = command(Optional.of(Bytes.utf8("k")), all(put(B, ONE), get(A)));
    Command[] commands = new Command[40];
    Arrays.fill(commands, reads);
    commands[39] = last;
    List<Bytes> results = apply(commands);
    assertThat(TransactionCodec.result(results.get(0))).isInstanceOf(Done.class);
    assertThat(TransactionCodec.result(results.get(39))).isEqualTo(new TransactionResult.Crowded());
    assertThat(results.stream().mapToLong(Bytes::length).sum()).isLessThan(17 << 20);
    assertThat(read(B)).isEqualTo(absent());
    assertThat(TransactionCodec.result(apply(last).get(0))).isInstanceOf(Done.class);
  }

  @Test
  void takesEffectOnceUnderOneKeyHoweverItEnded() {
    Command raise = command(Optional.of(Bytes.utf8("k")), all(increment(FIELD)));
    List<Bytes> first = apply(raise);
    assertThat(apply(raise)).isEqualTo(first);
    Command refused = command(Optional.of(Bytes.utf8("r")), all(put(A, ONE), delete(B, 1)));
    List<Bytes> refusal = apply(refused);
    run(all(put(B, ONE)));
    assertThat(apply(refused)).isEqualTo(refusal);
    assertThat(read(A)).isEqualTo(absent());
    assertThat(read(FIELD)).isEqualTo(found(1, 1, ONE));
  }

  /** Otherwise who may only read could fill the disks with results. */
  @Test
  void whatOnlyReadsIsNotRemembered() {
    Command look = command(Optional.of(Bytes.utf8("k")), all(get(A)));
    List<Bytes> before = apply(look);
    run(all(put(A, ONE)));
    assertThat(apply(look)).isNotEqualTo(before);
  }

  @Test
  void travelsWithOthersInAnEntryAndInABundle() {
    Command one = Command.of(Family.KV.id(), put(A, ONE).payload());
    Command guarded =
        command(
            Optional.empty(),
            new Transaction(List.of(holds(A, value(ONE))), List.of(put(A, TWO)), List.of()));
    List<Bytes> results = apply(one, BundleCodec.ofCommands(List.of(guarded, one, guarded)), one);
    List<Bytes> parts = BundleCodec.parts(results.get(1), 3);
    assertThat(TransactionCodec.result(parts.get(0))).isEqualTo(new Done(0, List.of(stored(2))));
    assertThat(TransactionCodec.result(parts.get(2))).isEqualTo(new Done(0, List.of(stored(4))));
    assertThat(read(A)).isEqualTo(found(5, 5, ONE));
  }

  @Test
  void eachCommandSeesWhatThoseBeforeItDid() {
    List<Step> puts = IntStream.rangeClosed(1, 500).mapToObj(i -> score(SCORED, i)).toList();
    assertThat(run(new Transaction(List.of(), puts, List.of()))).isInstanceOf(Done.class);
    assertThat(read(SCORED)).isEqualTo(found(500, 500, Bytes.utf8(Long.toString(500))));
  }

  private TransactionResult run(Transaction transaction) {
    return TransactionCodec.result(apply(command(Optional.empty(), transaction)).get(0));
  }

  private List<Bytes> apply(Command... commands) {
    index++;
    StorageBatch batch = tablet.newBatch();
    List<Bytes> results =
        applier.apply(batch, index, 1, EntryCodec.encode(1, List.of(commands))).results();
    tablet.commit(batch);
    return results;
  }

  /** The record as a transaction reads it. */
  private Bytes read(RecordId id) {
    return ((Done) run(all(get(id)))).results().get(0);
  }

  private static Command command(Optional<Bytes> key, Transaction transaction) {
    return new Command(Family.TRANSACTION.id(), key, TransactionCodec.encode(transaction));
  }

  private static Transaction all(Step... steps) {
    return new Transaction(List.of(), List.of(steps), List.of());
  }

  private static Condition holds(RecordId id, Expectation expected) {
    return condition(true, id, expected);
  }

  private static Condition condition(boolean holds, RecordId id, Expectation expected) {
    Query query = new Query(Family.KV.id(), KvQueryCodec.encode(new KvQuery.Get(id)));
    return new Condition(holds, query, expected);
  }

  private static Expectation version(long version) {
    return new Expectation(
        OptionalLong.of(version), Optional.empty(), OptionalLong.empty(), OptionalLong.empty());
  }

  private static Expectation value(Bytes value) {
    return new Expectation(
        OptionalLong.empty(), Optional.of(value), OptionalLong.empty(), OptionalLong.empty());
  }

  private static Expectation between(long min, long max) {
    return new Expectation(
        OptionalLong.empty(), Optional.empty(), OptionalLong.of(min), OptionalLong.of(max));
  }

  private static Step get(RecordId id) {
    return new Step(false, Family.KV.id(), KvQueryCodec.encode(new KvQuery.Get(id)));
  }

  private static Step put(RecordId id, Bytes value) {
    return step(new KvCommand.Put(id, value, 0, 0));
  }

  private static Step score(RecordId id, long score) {
    return step(new KvCommand.SetScore(id, KvCommand.ScoreChange.SET, score, 0, 0));
  }

  private static Step increment(RecordId id) {
    return step(new KvCommand.Increment(id, 1, 0, 0));
  }

  private static Step delete(RecordId id, long version) {
    return step(new KvCommand.Delete(id, version));
  }

  private static Step step(KvCommand command) {
    return new Step(true, Family.KV.id(), KvCommandCodec.encode(command));
  }

  private static Bytes stored(long version) {
    return encoded(new KvResult.Stored(version));
  }

  private static Bytes found(long version, long revision, Bytes value) {
    return encoded(new KvResult.Found(version, revision, value));
  }

  private static Bytes absent() {
    return encoded(new KvResult.Absent());
  }

  private static Bytes encoded(KvResult result) {
    return KvResultCodec.encode(result);
  }
}
