package io.raftwood.server.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.kv.KvResultCodec;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.ClientKey;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.apply.LevelGate;
import io.raftwood.raft.entry.BundleCodec;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.LevelTooLowException;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.Machine;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.tree.TreeResultCodec;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a node says to requests that need the newest feature level. */
class LevelRulesTest {
  private static final int OLD = FeatureLevel.OLDEST_SERVED;
  private static final int NEW = FeatureLevel.NEWEST;
  private static final Command WRITE = Command.of(Family.KV.id(), Bytes.EMPTY);
  private static final Query READ = new Query(Family.KV.id(), Bytes.EMPTY);

  @Test
  void aLevelThatIsNotReadAgainYetIsNoReasonToGiveUp() {
    assertThat(rules(OLD, NEW).refusal(WRITE)).containsInstanceOf(GroupUnavailableException.class);
    assertThat(rules(OLD, NEW).refusal(READ)).containsInstanceOf(GroupUnavailableException.class);
  }

  @Test
  void aLevelThatWasNeverReachedIs() {
    assertThat(rules(OLD, OLD).refusal(WRITE)).containsInstanceOf(LevelTooLowException.class);
    assertThat(rules(OLD, OLD).refusal(READ)).containsInstanceOf(LevelTooLowException.class);
  }

  @Test
  void aKnownLevelIsEnough() {
    assertThat(rules(NEW, OLD).refusal(WRITE)).isEmpty();
    assertThat(rules(NEW, OLD).refusal(READ)).isEmpty();
  }

  @Test
  void boundKeysAndRollbacksAreSentOnlyOnceAllNodesReadThem() {
    Bytes name = Bytes.utf8("order");
    Bytes digest = ClientKey.digest(List.of());
    Command bound = WRITE.withKey(Optional.of(new ClientKey(name, digest, digest, true).encode()));
    Command plain = WRITE.withKey(Optional.of(name));
    Command atomic = BundleCodec.atomic(List.of(WRITE, bound));

    assertThat(rules(OLD, OLD).readable(bound)).contains(plain);
    assertThat(rules(OLD, OLD).readable(atomic))
        .contains(BundleCodec.ofCommands(List.of(WRITE, plain)));
    assertThat(rules(OLD, NEW).readable(bound)).isEmpty();
    assertThat(rules(OLD, NEW).readable(WRITE)).contains(WRITE);
    assertThat(rules(NEW, NEW).readable(atomic)).contains(atomic);
  }

  @Test
  void anAtomicBundleOfRecordsAndTreesIsResentWhicheverWasCrowded() {
    for (Family family :
        List.of(Family.KV, Family.DATABASE_KV, Family.TREE, Family.DATABASE_TREE)) {
      Command part = Command.of(family.id(), Bytes.EMPTY);
      assertThat(rules(NEW, NEW).resends(part, KvResultCodec.CROWDED)).isTrue();
      assertThat(rules(NEW, NEW).resends(part, TreeResultCodec.CROWDED)).isTrue();
      assertThat(rules(NEW, NEW).resends(part, Bytes.of(1, 2))).isFalse();
    }
    assertThatThrownBy(() -> TreeResultCodec.decode(KvResultCodec.CROWDED))
        .isInstanceOf(MalformedBytesException.class);
    assertThatThrownBy(() -> KvResultCodec.decode(TreeResultCodec.CROWDED))
        .isInstanceOf(MalformedBytesException.class);
  }

  private static LevelRules rules(int level, int expected) {
    LevelGate gate = new LevelGate("the cluster", List.of(new NewMachine()));
    return new LevelRules(gate, query -> true, () -> level, () -> expected);
  }

  private static final class NewMachine implements Machine {
    @Override
    public int family() {
      return Family.KV.id();
    }

    @Override
    public int commandLevel(Bytes command) {
      return NEW;
    }

    @Override
    public int queryLevel(Bytes query) {
      return NEW;
    }

    @Override
    public Bytes apply(ApplyContext context, Bytes command) {
      return command;
    }

    @Override
    public Bytes query(QueryContext context, Bytes query) {
      return query;
    }
  }
}
