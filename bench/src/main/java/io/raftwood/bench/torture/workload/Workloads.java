package io.raftwood.bench.torture.workload;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** All workloads by name. */
public final class Workloads {
  /** The default workloads, in the order in which they are listed. */
  public static final List<String> USUAL =
      List.of("register", "counter", "set", "sorted-set", "tree", "bank");

  /** Writes at full speed, which leaves no CPU for other workloads. */
  public static final String WRITES = "writes";

  /** The cache, whose groups cost processor time of their own. */
  public static final String APPEND = "append";

  /** Ranges of names. */
  public static final String RANGE = "range";

  /** Transactions. */
  public static final String TRANSFER = "transfer";

  /** Random transactions against a model. */
  public static final String TXN = "txn";

  /** Redis clients. */
  public static final String REDIS = "redis";

  /** Redis hashes, sets and sorted sets. */
  public static final String OBJECTS = "objects";

  /** Lua scripts. */
  public static final String SCRIPTS = "scripts";

  /** Lists with blocking pops. */
  public static final String QUEUES = "queues";

  /** Channels and their subscribers. */
  public static final String PUBSUB = "pubsub";

  /** A stream with a consumer group. */
  public static final String GROUPS = "groups";

  /** Clients with client-side caches. */
  public static final String TRACKING = "tracking";

  /** Pinned databases. */
  public static final String PINS = "pins";

  /** Pipelined reads over several groups. */
  public static final String PIPELINES = "pipelines";

  /** Flushes and eviction. */
  public static final String CACHES = "caches";

  /** JSON documents and Bloom filters. */
  public static final String DOCUMENTS = "documents";

  /** The change feed. */
  public static final String WATCH = "watch";

  /** The Java client's locks and watches. */
  public static final String LOCKS = "locks";

  /** Values of up to 32 MiB, which leave no CPU for other workloads. */
  public static final String LARGE = "large";

  /** Counts and walks across all groups. */
  public static final String CENSUS = "census";

  /** Point-in-time backups. */
  public static final String BACKUP = "backup";

  /** The load under lasting faults, which no other run can have. */
  public static final String STEADY = "steady";

  /** The default workloads of a run in which groups split. */
  public static final List<String> USUAL_WITH_SPLITS =
      Stream.concat(USUAL.stream(), Stream.of(CENSUS, BACKUP)).toList();

  /** The workloads that use the Redis protocol. */
  public static final List<String> OF_REDIS =
      List.of(
          REDIS, OBJECTS, SCRIPTS, QUEUES, PUBSUB, GROUPS, TRACKING, PINS, PIPELINES, CACHES,
          DOCUMENTS);

  public static final List<String> NAMES =
      Stream.of(
              USUAL,
              List.of(RANGE, TRANSFER, TXN),
              OF_REDIS,
              List.of(WATCH, LOCKS, APPEND, LARGE, WRITES, CENSUS, BACKUP))
          .flatMap(List::stream)
          .toList();

  /** The workloads that can share a run. */
  public static final List<String> COMBINABLE =
      NAMES.stream().filter(name -> !name.equals(LARGE)).toList();

  private Workloads() {}

  /** The databases in which the HTTP clients of a workload work: see {@link InDatabases}. */
  public static List<Integer> databases(String name) {
    if (name.equals(CENSUS)) {
      // After a split each of its names must lie in the group of its own slot.
      return List.of(0, InDatabases.SPREAD);
    }
    return USUAL.contains(name)
            || List.of(RANGE, TRANSFER, TXN, WATCH, LOCKS, APPEND).contains(name)
        ? List.of(0, InDatabases.PINNED, InDatabases.SPREAD)
        : List.of(0);
  }

  /**
   * A new workload, other than {@link BackupWorkload}, {@link CachesWorkload} and {@link
   * PinsWorkload}, which need more than requests.
   *
   * @param settings of the servers, by dotted names
   * @param cacheForgets why the cache may forget everything; empty = it may not
   * @throws IllegalArgumentException when there is none of this name
   */
  public static Workload named(
      String name, Map<String, String> settings, Optional<String> cacheForgets) {
    return switch (name) {
      case RANGE -> new RangeWorkload();
      case TRANSFER -> new TransferWorkload();
      case TXN -> new TransactionWorkload();
      case WATCH -> new WatchWorkload();
      case LOCKS -> new LocksWorkload();
      case APPEND -> new AppendWorkload(cacheForgets);
      case LARGE -> new LargeWorkload();
      case CENSUS -> new CensusWorkload();
      case WRITES -> new WritesWorkload();
      default -> ofRedis(name).orElseGet(() -> usual(name, settings));
    };
  }

  private static Optional<Workload> ofRedis(String name) {
    return switch (name) {
      case REDIS -> Optional.of(new RedisWorkload());
      case OBJECTS -> Optional.of(new ObjectsWorkload());
      case SCRIPTS -> Optional.of(new ScriptsWorkload());
      case QUEUES -> Optional.of(new QueuesWorkload());
      case PUBSUB -> Optional.of(new PubSubWorkload());
      case TRACKING -> Optional.of(new TrackingWorkload());
      case PIPELINES -> Optional.of(new PipelinesWorkload());
      case GROUPS -> Optional.of(new GroupsWorkload());
      case DOCUMENTS -> Optional.of(new DocumentsWorkload());
      default -> Optional.empty();
    };
  }

  private static Workload usual(String name, Map<String, String> settings) {
    return switch (name) {
      case "register" -> new RegisterWorkload(4);
      case "counter" -> new CounterWorkload();
      case "set" -> new SetWorkload();
      case "sorted-set" -> new SortedSetWorkload();
      case "tree" ->
          new TreeWorkload(
              Integer.parseInt(settings.getOrDefault("dt.leaf-max", "64")),
              Integer.parseInt(settings.getOrDefault("dt.inner-max", "64")));
      case "bank" -> new BankWorkload();
      default ->
          throw new IllegalArgumentException(
              "'" + name + "' is not a workload; there are " + String.join(", ", NAMES));
    };
  }
}
