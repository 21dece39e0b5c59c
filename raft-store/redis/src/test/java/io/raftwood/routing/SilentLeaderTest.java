package io.raftwood.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.Await;
import io.raftwood.raft.Command;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.Query;
import io.raftwood.raft.Replicated;
import io.raftwood.redis.RedisReply;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Requests that were forwarded to a leader which does not reply, because it is dead or busy. */
class SilentLeaderTest extends DyingLeaderFixture {
  @Test
  void aReadGoesToTheNewLeaderAsSoonAsThereIsOne() {
    RequestRouter patient =
        new RequestRouter(
            network, name -> Optional.empty(), network, timer, PATIENCE, PATIENCE, query -> true);
    network.silent("node1");
    network.replies("node2", request -> replied(FakeGroup.RESULT));
    var read = patient.read(0, new Query(1, Bytes.EMPTY), options(Optional.empty()));
    network.leader = Optional.of("node2");
    assertThat(read.join().value()).isEqualTo(FakeGroup.RESULT);
    assertThat(network.asked).containsExactly("node1", "node2");
  }

  @Test
  void aLongWriteGetsItsReplyAfterTheDeadline() {
    CompletableFuture<Bytes> applied = new CompletableFuture<>();
    network.replies("node1", request -> applied);
    var write = overdueWrite();
    applied.complete(applyLatest().join());
    assertThat(write.join().value()).isEqualTo(number(1));
    assertThat(network.asked).containsExactly("node1");
  }

  @Test
  void anOverdueWriteEndsWhenItsLeaderFallsSilent() {
    network.silent("node1");
    var write = overdueWrite();
    network.heard = false;
    Await.until(PATIENCE, () -> "the write still waits", write::isDone);
    assertUnknown(write);
  }

  @Test
  void theLeaderGivesAForwardedWriteTheGraceOfItsOwn() {
    FakeGroup leader = new FakeGroup();
    new ForwardService(name -> Optional.of(leader), query -> false, timer, timer)
        .serve(new ForwardRequest.Write(FakeGroup.NAME, 1, Command.of(1, Bytes.EMPTY)).encode())
        .join();
    assertThat(leader.lastGrace).isEqualTo(WriteAttempts.APPLY_GRACE);
  }

  /** The router asks whether the leader is heard only once the deadline has passed. */
  private CompletableFuture<Replicated<RedisReply>> overdueWrite() {
    network.heard = true;
    var write = store.execute(SCRIPT, options(Optional.empty()).until(Deadline.after(SILENCE)));
    Await.until(PATIENCE, () -> "no check", () -> write.isDone() || network.listened.get() > 1);
    assertThat(write).isNotDone();
    return write;
  }
}
