package io.raftwood.raft.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Command;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.entry.BundleCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The takes of blocked clients keep their order. No cost is known here, so each is a turn. */
class OrderedKindTest {
  private static final Command TAKE = Command.of(9, Bytes.utf8("take"));
  private static final Command OTHER = Command.of(9, Bytes.utf8("other"));

  private final List<Proposal> waiting = new ArrayList<>();
  private final FairQueue turns = new FairQueue(waiting, () -> 0);
  private final CommandCosts costs =
      new CommandCosts(command -> command.equals(TAKE) ? Command.ORDERED_KIND : 1, () -> 0);

  @Test
  void takesPassOthersButNotEachOther() {
    Proposal oldest = queue(OTHER, OTHER, OTHER);
    Proposal earlier = queue(TAKE, TAKE);
    Proposal later = queue(TAKE);
    Proposal other = queue(OTHER);

    assertThat(turns.next(oldest, true, true).commands()).containsExactly(other, earlier, later);
  }

  @Test
  void aTakeThatStaysHoldsBackTheLaterOnes() {
    Proposal oldest = queue(TAKE, TAKE);
    queue(TAKE);
    queue(TAKE, TAKE, TAKE);
    Proposal other = queue(OTHER);

    assertThat(turns.next(oldest, true, true).commands()).containsExactly(other);
  }

  @Test
  void mergedTakesAreNotDeclined() {
    assertThat(costs.fillsTurn(BundleCodec.ofCommands(List.of(OTHER, TAKE)))).isFalse();
  }

  private Proposal queue(Command... parts) {
    Command bundle = BundleCodec.ofCommands(List.of(parts));
    Proposal proposal =
        new Proposal(
            bundle, Deadline.after(Duration.ZERO), Duration.ZERO, costs.estimate(bundle), false);
    waiting.add(proposal);
    return proposal;
  }
}
