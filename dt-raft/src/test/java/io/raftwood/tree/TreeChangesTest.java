package io.raftwood.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.Change;
import io.raftwood.change.ChangeRing;
import io.raftwood.change.ChangeType;
import io.raftwood.fixtures.ChangeFollower;
import io.raftwood.fixtures.InMemoryTablets;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.apply.BarrierHashes;
import io.raftwood.raft.apply.ReplicaState;
import io.raftwood.tree.model.TreeId;
import io.raftwood.tree.model.TreeLimits;
import io.raftwood.tree.model.TreeQuery;
import io.raftwood.tree.model.TreeResult;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Whoever follows the changes of trees knows their entries. */
class TreeChangesTest {
  private final ChangeRing ring = new ChangeRing(() -> 1 << 20);
  private final ReplicaState state =
      new ReplicaState(
          "g",
          new InMemoryTablets(),
          List.of(new TreeMachine()),
          new BarrierHashes(Runnable::run),
          ring);

  @Test
  void whoFollowsKnowsWhatIsThere() {
    ChangeFollower follower = new ChangeFollower(ring.end());
    long dropped = 0;
    List<Bytes> log = TreeLog.random(new SplittableRandom(20261222), 500, 12);
    for (int i = 0; i < log.size(); i++) {
      ReplicaState.Round round = state.beginRound();
      round.apply(i + 1, 1, log.get(i));
      round.commit();
      dropped +=
          follower.follow(ring).stream()
              .filter(change -> change.whole() && change.type() == ChangeType.DELETED)
              .count();
      if (i % 20 == 0) {
        assertThat(known(follower)).as("entry %d", i).isEqualTo(held());
      }
    }
    assertThat(dropped).isGreaterThan(5);
  }

  private static Map<String, Long> known(ChangeFollower follower) {
    Map<String, Long> known = new HashMap<>();
    for (Change change : follower.present().values()) {
      known.put(
          change.table() + " " + change.name() + " " + change.value().orElseThrow(),
          change.version());
    }
    return known;
  }

  private Map<String, Long> held() {
    Map<String, Long> held = new HashMap<>();
    for (TreeId tree : List.of(TreeId.of("t"), TreeId.of("u"))) {
      TreeQuery all =
          new TreeQuery.Range(tree, Bytes.EMPTY, Bytes.EMPTY, TreeLimits.PAGE_ENTRIES_MAX, false);
      if (ask(all) instanceof TreeResult.Page page) {
        assertThat(page.more()).isFalse();
        page.entries()
            .forEach(entry -> {
              TreeResult.Found found = (TreeResult.Found) ask(new TreeQuery.Get(tree, entry.key()));
              held.put(tree.name() + " " + entry.key() + " " + entry.value(), found.version());
            });
      }
    }
    return held;
  }

  private TreeResult ask(TreeQuery query) {
    return TreeResultCodec.decode(
        state
            .query(new Query(Family.TREE.id(), TreeQueryCodec.encode(query)), ReadConsistency.LOCAL)
            .result());
  }
}
