package io.raftwood.it.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.it.Await;
import io.raftwood.it.RunningClients;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** A {@link RedisLoad} for each node of a cluster with one data group. Leaves no keys behind. */
final class RedisWorkload implements Workload {
  private static final long PACE_NANOS = 20_000_000;

  private final List<RedisLoad> loads;

  RedisWorkload(List<Integer> ports) {
    loads = IntStream.range(0, ports.size()).mapToObj(i -> new RedisLoad(i, ports)).toList();
  }

  @Override
  public RunningClients start() {
    RunningClients clients = new RunningClients(loads.size());
    for (int i = 0; i < loads.size(); i++) {
      clients.add(
          i,
          number -> {
            while (!clients.stopped()) {
              loads.get(number).round();
              Await.pause(PACE_NANOS);
            }
          });
    }
    return clients;
  }

  @Override
  public Duration limit() {
    return Duration.ofMinutes(3);
  }

  @Override
  public void verify() throws IOException {
    for (RedisLoad load : loads) {
      assertThat(load.rounds()).as("rounds").isGreaterThan(1);
      load.verifyAndDelete();
    }
  }
}
