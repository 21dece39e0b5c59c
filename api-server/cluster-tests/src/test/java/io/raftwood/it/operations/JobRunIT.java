package io.raftwood.it.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.raftwood.bench.client.RespClient;
import io.raftwood.bench.load.JobLoad;
import io.raftwood.bench.load.JobRun;
import io.raftwood.bench.load.KeyDistribution;
import io.raftwood.bench.load.LoadPlan;
import io.raftwood.bench.load.LoadReport;
import io.raftwood.bench.load.ServerProcesses;
import io.raftwood.bench.wire.Dialect;
import io.raftwood.bench.wire.LoadMix;
import io.raftwood.bench.wire.RequestShape;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.redis.machine.RedisServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The job queues of {@code bench compare} on Redis, whose statistics say what was sent. */
class JobRunIT {
  private final int port = FreePorts.take(1).get(0);

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "LIST, lpush, LLEN jobs",
    "BACKLOG, lpush, LLEN jobs",
    "MOVE, lrem, DBSIZE",
    "STREAM, xack, XPENDING events workers",
    "SCRIPT, getdel, EXISTS mail:ready mail:running"
  })
  void eachCountedJobIsDoneAndNoneIsLeft(JobLoad queue, String oncePerJob, String left)
      throws Exception {
    try (RedisServer server = start();
        RespClient redis = new RespClient(port)) {
      LoadReport report = run(queue);
      long jobs = Math.round(report.perSecond() * report.seconds());
      assertThat(redis.ask("INFO", "commandstats"))
          .contains("cmdstat_" + oncePerJob + ":calls=" + jobs + ",");
      redis.ask("SELECT", "9");
      assertThat(redis.ask(left.split(" "))).contains(":0\r\n");
    }
  }

  @Test
  void anErrorReplyEndsTheRun() throws Exception {
    try (RedisServer server = start();
        RespClient redis = new RespClient(port)) {
      redis.ask("SELECT", "9");
      redis.ask("SET", "jobs", "no list");
      assertThatIOException()
          .isThrownBy(() -> run(JobLoad.LIST))
          .withMessageContaining("WRONGTYPE");
    }
  }

  private RedisServer start() throws IOException {
    Optional<Path> program = RedisServer.program();
    assumeTrue(program.isPresent(), "Redis is not installed");
    return RedisServer.start(program.get(), directory, "--port", Integer.toString(port));
  }

  private LoadReport run(JobLoad queue) throws IOException, InterruptedException {
    Duration shortest = LoadPlan.Timing.DURATION_MIN;
    RequestShape shape = new RequestShape(Optional.empty(), 1, 100, 1);
    LoadPlan plan =
        new LoadPlan(
            List.of(new InetSocketAddress("127.0.0.1", port)),
            queue.connections(),
            1,
            1,
            new LoadPlan.Workload(
                LoadMix.records(100), shape, KeyDistribution.uniform, false, Dialect.REDIS),
            new LoadPlan.Timing(Duration.ZERO, shortest, shortest, 0));
    return new JobRun(queue, plan, new ServerProcesses(List.of())).run();
  }
}
