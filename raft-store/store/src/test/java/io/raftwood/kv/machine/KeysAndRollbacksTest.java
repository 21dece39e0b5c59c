package io.raftwood.kv.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryTablet;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvCommandCodec;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvResultCodec;
import io.raftwood.kv.RecordId;
import io.raftwood.level.Feature;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.ClientKey;
import io.raftwood.raft.Command;
import io.raftwood.raft.Committed;
import io.raftwood.raft.Family;
import io.raftwood.raft.apply.EntryApplier;
import io.raftwood.raft.entry.BundleCodec;
import io.raftwood.raft.entry.EntryCodec;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.Machine;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.storage.StorageBatch;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Keys that are bound to their user and request, and atomic bundles, from entry to rows. */
class KeysAndRollbacksTest {
  private static final Bytes CROWDED = Bytes.of(1, 9);
  private static final Command SPEND = Command.of(Family.CACHE.id(), Bytes.of(1));

  private final InMemoryTablet tablet = new InMemoryTablet("g");
  private final EntryApplier applier = new EntryApplier(List.of(new KvMachine(), new Spender()));
  private long index;
  private long now = 1;

  /** Nodes send these commands once meta is raised, which is a moment before the other groups. */
  @BeforeEach
  void stayAtTheLevelBefore() {
    raiseTo(Feature.SAFE_BATCHES_AND_KEYS.level() - 1);
  }

  private void raiseTo(int level) {
    apply(new KernelCommand.RaiseLevel(level).toCommand());
  }

  @Test
  void theLongestNameIsBoundToo() {
    String name = "k".repeat(Command.IDEMPOTENCY_KEY_BYTES_MAX);
    apply(put("a", 0).withKey(Optional.of(key(name, "ann", "first").encode())));

    assertThat(apply(put("b", 0).withKey(Optional.of(key(name, "ann", "second").encode()))))
        .isEqualTo(Committed.KEY_REUSED);
  }

  @Test
  void withoutLevel10CommandsKeepTheirFormerOutcome() {
    Bytes first = apply(BundleCodec.withoutLevel10(keyed(put("a", 0), "ann", "first")));

    assertThat(apply(BundleCodec.withoutLevel10(keyed(put("b", 0), "bob", "second"))))
        .isEqualTo(first);
    apply(BundleCodec.withoutLevel10(atomic(put("c", 0), put("b", 7))));
    assertThat(List.of(version("b"), version("c"))).containsExactly(0L, 1L);
  }

  @Test
  void anotherRequestIsRefusedAndAnotherUserIsServed() {
    Command first = keyed(put("a", 0), "ann", "first");
    Bytes result = apply(first);

    assertThat(apply(keyed(put("b", 0), "ann", "second"))).isEqualTo(Committed.KEY_REUSED);
    Bytes ofBob = apply(keyed(put("a", 0), "bob", "first"));
    assertThat(apply(keyed(put("b", 0), "bob", "second"))).isEqualTo(Committed.KEY_REUSED);

    assertThat(apply(first)).isEqualTo(result);
    assertThat(apply(keyed(put("a", 0), "bob", "first"))).isEqualTo(ofBob);
    assertThat(List.of(version("a"), version("b"))).containsExactly(2L, 0L);
  }

  @Test
  void aRetryIsKnownByItsRequestOrByItsWholeCommand() {
    Bytes result = apply(keyed(put("a", 0), "ann", "first"));

    assertThat(apply(keyed(put("a", 1), "ann", "first"))).isEqualTo(result);
    assertThat(apply(keyed(put("a", 0), "ann", "reworded"))).isEqualTo(result);
    Bytes ofPart = key("key", "ann", "longer").ofPart(name -> name).encode();
    assertThat(apply(put("a", 0).withKey(Optional.of(ofPart)))).isEqualTo(Committed.KEY_REUSED);
    assertThat(version("a")).isOne();
  }

  @Test
  void theSecondUsersResultOutlivesTheFirstOnes() {
    apply(keyed(put("a", 0), "ann", "first"));
    now += EntryApplier.IDEMPOTENCY_MILLIS / 2;
    Command second = keyed(put("b", 0), "bob", "second");
    Bytes result = apply(second);
    now += EntryApplier.IDEMPOTENCY_MILLIS / 2 + 1;
    apply(keyed(put("c", 0), "ann", "third"));

    assertThat(apply(second)).isEqualTo(result);
    assertThat(List.of(version("b"), version("c"))).containsExactly(1L, 1L);
  }

  @Test
  void aRetryCrossesTheRaiseInEitherDirection() {
    Command before = keyed(put("a", 0), "ann", "first");
    Bytes old = apply(BundleCodec.withoutLevel10(before));
    raiseTo(FeatureLevel.NEWEST);
    Command after = put("b", 0).withKey(Optional.of(key("later", "ann", "second").encode()));
    Bytes bound = apply(after);

    assertThat(apply(before)).isEqualTo(old);
    assertThat(apply(BundleCodec.withoutLevel10(after))).isEqualTo(bound);
    assertThat(List.of(version("a"), version("b"))).containsExactly(1L, 1L);
  }

  @Test
  void aFailureRollsBackRowsRevisionAndKeys() {
    Command credit = keyed(put("a", 0), "ann", "credit");
    long revision = applier.position().revision();

    Bytes result = apply(atomic(credit, put("b", 7), put("c", 0)));

    assertThat(result).isEqualTo(BundleCodec.rolledBack(3, 1, apply(put("b", 7))));
    assertThat(applier.position().revision()).isEqualTo(revision + 1);
    assertThat(List.of(version("a"), version("c"))).containsOnly(0L);
    Command deleteMissing = command(new KvCommand.Delete(id("none"), 0));
    assertThat(BundleCodec.isRolledBack(apply(atomic(credit, deleteMissing)))).isFalse();
    assertThat(version("a")).isOne();
  }

  @Test
  void aLateCopyOfABundleThatWasRolledBackDoesNothing() {
    Command bundle = atomic(keyed(put("a", 0), "ann", "credit"), put("b", 1));
    Bytes result = apply(bundle);
    apply(put("b", 0));

    assertThat(apply(bundle)).isEqualTo(result);
    assertThat(List.of(version("a"), version("b"))).containsExactly(0L, 1L);
  }

  @Test
  void aBundleThatWasHalfAppliedBeforeTheRaiseIsNotCalledRolledBack() {
    Command bundle =
        atomic(
            keyed(put("a", 0), "ann", "credit"),
            put("b", 7).withKey(Optional.of(key("other", "ann", "debit").encode())));
    Bytes result = apply(BundleCodec.withoutLevel10(bundle));
    raiseTo(FeatureLevel.NEWEST);

    assertThat(apply(bundle)).isEqualTo(result);
    assertThat(BundleCodec.isRolledBack(result)).isFalse();
    assertThat(version("a")).isOne();
  }

  @Test
  void aBundleIsRolledBackByAFailureThatAnotherRequestHasStored() {
    Command debit = keyed(put("b", 7), "ann", "debit");
    Bytes conflict = apply(debit);

    assertThat(apply(atomic(debit))).isEqualTo(BundleCodec.rolledBack(1, 0, conflict));
  }

  @Test
  void theRetryOfABundleGetsItsResultsAndChangesNothing() {
    Command bundle = atomic(keyed(put("a", 0), "ann", "credit"));
    Bytes result = apply(bundle);
    long revision = applier.position().revision();

    assertThat(apply(bundle)).isEqualTo(result);
    assertThat(applier.position().revision()).isEqualTo(revision);
  }

  @Test
  void aCrowdedBundleComesAgainUnlessItHasUsedTheBudgetItself() {
    Command bundle = atomic(keyed(put("a", 0), "ann", "credit"), SPEND);

    assertThat(apply(SPEND, bundle)).isEqualTo(BundleCodec.results(List.of(CROWDED, CROWDED)));
    assertThat(apply(atomic(put("a", 0), SPEND, SPEND)))
        .isEqualTo(BundleCodec.rolledBack(3, 2, CROWDED));
    assertThat(version("a")).isZero();
    apply(bundle);
    assertThat(version("a")).isOne();
  }

  /** The version of the record, which a conflict tells; 0 if there is none. */
  private long version(String name) {
    KvResult said = KvResultCodec.decode(apply(put(name, Integer.MAX_VALUE)));
    return said instanceof KvResult.VersionMismatch mismatch ? mismatch.current() : 0;
  }

  /** The result of the last command. */
  private Bytes apply(Command... commands) {
    StorageBatch batch = tablet.newBatch();
    List<Bytes> results =
        applier.apply(batch, ++index, 1, EntryCodec.encode(now, List.of(commands))).results();
    tablet.commit(batch);
    return results.get(commands.length - 1);
  }

  private static Command atomic(Command... parts) {
    return BundleCodec.atomic(List.of(parts));
  }

  private static Command keyed(Command command, String user, String request) {
    return command.withKey(Optional.of(key("key", user, request).encode()));
  }

  private static ClientKey key(String name, String user, String request) {
    return new ClientKey(Bytes.utf8(name), digest(user), digest(request), true);
  }

  private static Bytes digest(String text) {
    return ClientKey.digest(List.of(Bytes.utf8(text)));
  }

  private static Command put(String name, long version) {
    return command(new KvCommand.Put(id(name), Bytes.utf8("v"), 0, version));
  }

  private static RecordId id(String name) {
    return RecordId.key(Bytes.utf8(name));
  }

  private static Command command(KvCommand command) {
    return Command.of(Family.KV.id(), KvCommandCodec.encode(command));
  }

  /** Each of its commands uses up the entry's budget. */
  private static final class Spender implements Machine {
    @Override
    public int family() {
      return SPEND.family();
    }

    @Override
    public Bytes apply(ApplyContext context, Bytes command) {
      Bytes result = context.budget().isLeft() ? command : CROWDED;
      context.budget().end();
      return result;
    }

    @Override
    public boolean isCrowded(Bytes result) {
      return result.equals(CROWDED);
    }

    @Override
    public Bytes query(QueryContext context, Bytes query) {
      return query;
    }
  }
}
