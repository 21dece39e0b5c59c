package io.raftwood.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.bench.wire.Dialect;
import io.raftwood.bench.wire.LoadMix;
import io.raftwood.bench.wire.RequestShape;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

/** Jobs through a server that has one list. */
class JobRunTest {
  private final BlockingQueue<String> list = new LinkedBlockingQueue<>();
  private final List<String> events = new CopyOnWriteArrayList<>();

  @Test
  void aLoneJobIsPoppedBeforeTheNextIsPushed() throws Exception {
    ExecutorService threads = Executors.newCachedThreadPool();
    try (ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      for (int i = 0; i < JobLoad.LONE.connections(); i++) {
        var unused = threads.submit(() -> serve(listener));
      }
      LoadReport report =
          new JobRun(JobLoad.LONE, plan(listener), new ServerProcesses(List.of())).run();
      int jobs = (int) report.statistics().responded();
      assertThat(jobs).isPositive();
      assertThat(String.join("", events)).isEqualTo("push pop ".repeat(jobs));
    } finally {
      threads.shutdownNow();
    }
  }

  /** Ends with an exception when its client closes the connection. */
  private Void serve(ServerSocket listener) throws IOException, InterruptedException {
    try (RespClient client = new RespClient(listener.accept())) {
      while (true) {
        List<String> request = client.reply().lines().toList();
        if (request.contains("LPUSH")) {
          events.add("push ");
          list.add(request.getLast());
          client.send(":1\r\n");
        } else if (request.contains("BRPOP")) {
          String job = list.take();
          events.add("pop ");
          client.send(RespClient.request("jobs", job));
        } else {
          client.send("+OK\r\n");
        }
      }
    }
  }

  private static LoadPlan plan(ServerSocket listener) {
    Duration time = Duration.ofMillis(100);
    RequestShape shape = new RequestShape(Optional.empty(), 1, 10, 1);
    return new LoadPlan(
        List.of(new InetSocketAddress(listener.getInetAddress(), listener.getLocalPort())),
        JobLoad.LONE.connections(),
        1,
        1,
        new LoadPlan.Workload(
            LoadMix.records(100), shape, KeyDistribution.uniform, false, Dialect.REDIS),
        new LoadPlan.Timing(Duration.ZERO, time, time, 0));
  }
}
