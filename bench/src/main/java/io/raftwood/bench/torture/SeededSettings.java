package io.raftwood.bench.torture;

import io.raftwood.bench.torture.fault.LastingFault;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * The settings that a seed determines, chosen to make rare events frequent.
 *
 * @param servers settings of all nodes
 * @param timeout of clients' requests
 */
record SeededSettings(Map<String, String> servers, Duration timeout) {
  private static final String ELECTION = "raft.election-timeout";
  private static final String IO_THREADS = "http.io-threads";
  private static final int FEW_WORKLOADS = 8;
  private static final Duration LONGEST_TIMEOUT = Duration.ofSeconds(3);

  static SeededSettings of(long seed) {
    // Mixed first: Random's first values are similar for adjacent seeds.
    Random random = new Random(new SplittableRandom(seed).nextLong());
    Map<String, String> servers = new TreeMap<>();
    servers.put(ELECTION, one(random, "800ms", "1s", "2s"));
    servers.put("raft.snapshot-interval", one(random, "1s", "3s", "10s"));
    servers.put("raft.snapshot-log-margin", one(random, "50", "100", "1000"));
    servers.put("raft.prefer-leader", one(random, "true", "false"));
    servers.put("storage.flush-interval", one(random, "1s", "5s", "30s"));
    servers.put("dt.leaf-max", one(random, "4", "5", "8"));
    servers.put("dt.inner-max", one(random, "4", "5", "8"));
    // Only one workload uses it, and its groups cost CPU time.
    servers.put("cache.enabled", "false");
    Duration timeout = Duration.ofMillis(Long.parseLong(one(random, "700", "1500", "3000")));
    // Seldom and short: a run has many starts, and each warm-up takes a processor.
    servers.put("node.warm-up", one(random, "0s", "0s", "0s", "2s"));
    servers.put(IO_THREADS, ioThreads(seed));
    return new SeededSettings(servers, timeout);
  }

  /** The default timeouts, but flushes and a snapshot while each fault lasts. */
  static SeededSettings lasting(long seed) {
    Map<String, String> servers = new TreeMap<>();
    servers.put(ELECTION, LastingFault.ELECTION_TIMEOUT.toSeconds() + "s");
    servers.put("raft.snapshot-interval", "20s");
    servers.put("raft.snapshot-log-margin", "1000");
    servers.put("storage.flush-interval", "10s");
    servers.put("node.warm-up", "0s");
    servers.put(IO_THREADS, ioThreads(seed));
    return new SeededSettings(servers, LONGEST_TIMEOUT);
  }

  /** On two cores the default is one thread, which hides every race between connections. */
  private static String ioThreads(long seed) {
    return seed % 2 == 0 ? "1" : "4";
  }

  /**
   * These settings, adjusted to the load. Clients with short timeouts add requests faster than a
   * restarted node serves them; with many workloads or cold reads, it never catches up on a small
   * machine.
   */
  SeededSettings forLoad(int workloads, boolean coldReads) {
    return workloads > FEW_WORKLOADS || coldReads
        ? new SeededSettings(servers, LONGEST_TIMEOUT)
        : this;
  }

  /** How long servers wait for a silent leader. */
  Duration electionTimeout() {
    return Duration.parse("PT" + servers.get(ELECTION).replace("800ms", "0.8s"));
  }

  private static String one(Random random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
