package io.raftwood.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import java.lang.reflect.Field;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class ReplicaNodeTest {
  private final ReplicaNode node =
      new ReplicaNode(
          "data-0", new PeerId("127.0.0.1", 1), () -> CompletableFuture.completedFuture(null));

  /** JRaft holds the lock while it connects to a host that does not answer. */
  @Test
  void whoAsksWhatTheNodeKnowsDoesNotWaitForItsLock() throws Exception {
    Field field = NodeImpl.class.getDeclaredField("writeLock");
    field.setAccessible(true);
    Lock lock = (Lock) field.get(node);
    lock.lock();
    try {
      assertThat(elsewhere(node::knownLeader)).isEmpty();
      assertThat(elsewhere(node::knownConfiguration).listPeers()).isEmpty();
    } finally {
      lock.unlock();
    }
  }

  private static <T> T elsewhere(Supplier<T> question) throws Exception {
    return CompletableFuture.supplyAsync(question, Thread.ofPlatform().daemon()::start)
        .get(1, TimeUnit.MINUTES);
  }
}
