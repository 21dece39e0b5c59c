package io.raftwood.it.soak;

import com.alibaba.fastjson2.JSON;
import io.raftwood.it.applications.JobQueue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** BullMQ over TLS and Sentinel. Its programs keep their own pace; a step sees one job through. */
final class SoakJobs implements SoakLoad {
  static final String USER = "jobs";

  /** On a busy machine, clients that give up sooner keep a node busy with useless handshakes. */
  private static final int HANDSHAKE_MILLIS = 10_000;

  private final JobQueue queue;

  SoakJobs(SoakCluster cluster, Path directory) throws IOException {
    Map<String, Object> connection =
        Map.of(
            "username",
            USER,
            "password",
            SoakCluster.FIRST_PASSWORD,
            "tls",
            Map.of(),
            "sentinelTLS",
            Map.of(),
            "connectTimeout",
            HANDSHAKE_MILLIS,
            "sentinelCommandTimeout",
            HANDSHAKE_MILLIS,
            "enableTLSForSentinelMode",
            true);
    Map<String, String> environment =
        Map.of(
            "CONNECTION",
            JSON.toJSONString(connection),
            "KEPT_JOBS",
            "100",
            "NODE_EXTRA_CA_CERTS",
            cluster.ca.toString());
    List<Integer> sentinels = cluster.sentinelPorts.subList(0, SoakCluster.FOUNDERS);
    queue = new JobQueue(JobQueue.Library.BULLMQ, sentinels, directory, environment);
    try {
      queue.startWorkers(1);
      queue.keepSubmitting((int) Math.ceil(SoakPlan.rate(1)));
    } catch (IOException | AssertionError e) {
      queue.close();
      throw e;
    }
  }

  @Override
  public void step() {
    queue.awaitNewJobDone();
  }

  @Override
  public String verify() {
    queue.stopSubmitting();
    queue.awaitAllDone();
    return queue.summary();
  }

  @Override
  public void close() {
    queue.close();
  }
}
