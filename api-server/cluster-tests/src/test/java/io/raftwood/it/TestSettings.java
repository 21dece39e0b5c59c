package io.raftwood.it;

/**
 * Seeds and sizes of the cluster tests, from system properties {@code raftwood.it.*}. The defaults
 * are those of CI; {@code .ci/release} has the full sizes.
 *
 * <ul>
 *   <li>All tests: {@code seed}; {@code patience}, how many times as long to wait for anything;
 *       {@code lib} with the jars to run; {@code jvm-options} of the servers; {@code all-cases}.
 *   <li>Workloads: {@code operations}, package {@code records}, {@code seconds} of further faults,
 *       {@code optimized} servers, {@code request-rounds}.
 *   <li>Faults: {@code torture-seed}, {@code torture-seconds}, {@code rounds} of crashes, {@code
 *       restart-records}, {@code cache-schedules}, {@code expiring} records, {@code
 *       expiry-seconds}, {@code expiry-ttl}, {@code compare-seconds}, {@code unread-seconds} of a
 *       watcher, {@code leader-kills}, {@code leader-silences}, {@code lasting-groups}.
 *   <li>Data: {@code word-step}, {@code word-seeks} (0 = each word both ways), {@code
 *       backup-records}, {@code backup-nodes}, {@code backup-entries}, {@code hustdb-records},
 *       {@code console-elements}, {@code group-mib}, {@code group-value-kib}, {@code top-keys},
 *       {@code history-backups}, {@code history-mib}.
 *   <li>Operations: {@code upgrade-nodes}, {@code growth-records}, {@code growth-by} (grow or
 *       table), {@code limits}, {@code limits-nodes}, {@code limits-connections}, {@code
 *       split-mib}, {@code split-nodes}, {@code split-free-percents} (of the group, with commas).
 *   <li>Flushes: {@code flush-keys}, {@code flush-databases}, {@code flush-interval} of storage;
 *       the {@code deleted-records} of a table.
 *   <li>Applications: {@code jobs}, {@code job-libraries}, {@code job-workers}, {@code job-rate},
 *       {@code rolling-restarts}, {@code deleted-orders}, the jobs in a {@code backlog}, {@code
 *       backlog-scenarios}, the large {@code redis-clients}, the {@code plain-keys} beside growing
 *       queues.
 *   <li>Users: {@code tenant-writes} between changes, {@code revocation-seconds}.
 *   <li>Soak: {@code soak-minutes}, {@code soak-rate-percent}, {@code soak-keys}.
 * </ul>
 */
public final class TestSettings {
  private static final String PREFIX = "raftwood.it.";

  private TestSettings() {}

  /** A whole number. */
  public static int number(String name, int fallback) {
    return Integer.getInteger(PREFIX + name, fallback);
  }

  /** A text. */
  public static String text(String name, String fallback) {
    return System.getProperty(PREFIX + name, fallback);
  }

  /** True in each part of {@code .ci/release}. CI has time for some cases only. */
  public static boolean allCases() {
    return Boolean.getBoolean(PREFIX + "all-cases");
  }

  /** The first if {@link #allCases} are to run. */
  public static <T> T cases(T all, T inCi) {
    return allCases() ? all : inCi;
  }

  /** The seed of all choices of {@code test}; printed, so that a failure can be repeated. */
  public static long seed(String test) {
    long seed = Long.getLong(PREFIX + "seed", 1);
    say(test, "-D" + PREFIX + "seed=" + seed);
    return seed;
  }

  /** Prints one line about a running test. */
  public static void say(String test, String line) {
    System.out.println("[" + test + "] " + line);
  }
}
