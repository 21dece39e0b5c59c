package io.raftwood.redis.blocking;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.fixtures.InMemoryBlocking;
import io.raftwood.redis.ReceiptOwner;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The order in which the leader's own calls are woken. */
class NodeWaitsTest {
  private final InMemoryBlocking cluster = new InMemoryBlocking(true);
  private final List<Runnable> woken = new ArrayList<>();
  private final NodeWaits waits =
      new NodeWaits(cluster.host("n1"), new ReceiptOwner("n1", 1), "data-0", task -> {}, () -> 0);

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void aCallIsWokenOnceTheLastHasSentItsTakeOrHangs() {
    for (long id = 1; id <= 3; id++) {
      waits.add(new NodeWaits.Wait(id, 0, List.of(), true, new Call()));
      waits.wake(List.of(id));
    }
    assertThat(woken).hasSize(1);

    woken.get(0).run();
    waits.tick();
    assertThat(woken).hasSize(2);

    waits.tick();
    assertThat(woken).hasSize(3);
  }

  private final class Call implements NodeWaits.Listener {
    @Override
    public void queued() {}

    @Override
    public void refused() {}

    @Override
    public boolean woken(Runnable sent) {
      return woken.add(sent);
    }
  }
}
