package io.raftwood.bench.scale;

import io.raftwood.bench.load.KeyDistribution;
import io.raftwood.bench.load.LoadPlan;
import io.raftwood.bench.load.LoadReport;
import io.raftwood.bench.load.LoadRun;
import io.raftwood.bench.servers.RaftwoodPeer;
import io.raftwood.bench.wire.Dialect;
import io.raftwood.bench.wire.LoadMix;
import io.raftwood.bench.wire.RequestShape;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Measures puts and gets at each value of a dimension; everything else is as in {@link #USUAL}. One
 * cluster serves all dimensions that are not the cluster's own.
 */
final class ScaleRun implements AutoCloseable {
  private static final Size USUAL = new Size(20_000, 100, 64);
  private static final int NODES = 3;
  private static final Duration BETWEEN = Duration.ofSeconds(1);
  private static final Duration IDLE = Duration.ofSeconds(4);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** Caps the total data, so that the size of a value is what is measured. */
  private static final int DATA_BYTES_MAX = 32 << 20;

  private final Path directory;
  private final Duration warmUp;
  private final Duration duration;
  private final Consumer<String> progress;
  private Optional<Warm> usual = Optional.empty();

  /** The last load's seed. Each load needs a new one, or it would find its keys in a cache. */
  private long seed;

  /**
   * A cluster that has been under load.
   *
   * @param idle CPU time that a node without load uses in each second, in milliseconds
   */
  private record Warm(RaftwoodPeer cluster, double idle) {}

  /** The size of a load in each dimension. */
  private record Size(int records, int valueBytes, int connections) {
    Size with(Dimension dimension, int value) {
      switch (dimension) {
        case RECORDS:
          return new Size(value, valueBytes, connections);
        case VALUE_BYTES:
          return new Size(Math.min(records, DATA_BYTES_MAX / value), value, connections);
        case CONNECTIONS:
          return new Size(records, valueBytes, value);
        case BUSY_GROUPS:
          return new Size(records, valueBytes, value * connections);
        default:
          return this;
      }
    }
  }

  /**
   * Clusters in {@code directory}.
   *
   * @param warmUp load on each new cluster before it is measured
   * @param duration of each load
   */
  ScaleRun(Path directory, Duration warmUp, Duration duration, Consumer<String> progress) {
    this.directory = directory;
    this.warmUp = warmUp;
    this.duration = duration;
    this.progress = progress;
  }

  /**
   * Measures each of {@code values}, which are in rising order, and tells {@code found} at once.
   */
  void run(Dimension dimension, List<Integer> values, Consumer<ScalePoint> found)
      throws IOException, InterruptedException {
    if (!dimension.ofCluster()) {
      if (usual.isEmpty()) {
        usual = Optional.of(cluster(NODES, 1, USUAL));
      }
      for (int value : values) {
        found.accept(point(usual.get(), dimension, value, USUAL.with(dimension, value)));
      }
      return;
    }
    for (int value : values) {
      int nodes = dimension == Dimension.NODES ? value : NODES;
      int groups = dimension == Dimension.NODES ? 1 : value;
      Size size = USUAL.with(dimension, value);
      Warm warm = cluster(nodes, groups, size);
      try (RaftwoodPeer cluster = warm.cluster) {
        found.accept(point(new Warm(cluster, warm.idle), dimension, value, size));
      }
    }
  }

  @Override
  public void close() throws IOException {
    if (usual.isPresent()) {
      usual.get().cluster.close();
    }
  }

  /** Starts a cluster and warms it up under load. */
  private Warm cluster(int nodes, int groups, Size size) throws IOException, InterruptedException {
    String what = nodes + " nodes, " + groups + " groups: ";
    progress.accept(what + "starting");
    RaftwoodPeer cluster =
        RaftwoodPeer.start(Files.createTempDirectory(directory, "cluster"), nodes, groups);
    try {
      load(cluster, LoadMix.records(50), size, warmUp, Duration.ofMillis(100), what);
      return new Warm(cluster, idle(cluster));
    } catch (IOException | InterruptedException | RuntimeException e) {
      cluster.close();
      throw e;
    }
  }

  private ScalePoint point(Warm warm, Dimension dimension, int value, Size size)
      throws IOException, InterruptedException {
    String what = dimension.token() + " " + value + ": ";
    RaftwoodPeer cluster = warm.cluster;
    LoadReport get = load(cluster, LoadMix.records(0), size, BETWEEN, duration, what);
    LoadReport put = load(cluster, LoadMix.records(100), size, BETWEEN, duration, what);
    return new ScalePoint(dimension, value, cluster.endpoints().size(), warm.idle, put, get);
  }

  /** What heartbeats, reports and housekeeping cost. */
  private static double idle(RaftwoodPeer cluster) throws IOException, InterruptedException {
    TimeUnit.MILLISECONDS.sleep(BETWEEN.toMillis());
    double before = cluster.processes().cpuMicros();
    TimeUnit.MILLISECONDS.sleep(IDLE.toMillis());
    double used = cluster.processes().cpuMicros() - before;
    return used / 1000 / IDLE.toSeconds() / cluster.endpoints().size();
  }

  private LoadReport load(
      RaftwoodPeer cluster, LoadMix mix, Size size, Duration before, Duration length, String what)
      throws IOException, InterruptedException {
    seed++;
    LoadPlan.Workload workload =
        new LoadPlan.Workload(
            mix,
            new RequestShape(Optional.empty(), size.records, size.valueBytes, seed),
            KeyDistribution.uniform,
            mix.needsKeys(),
            Dialect.HUSTDB);
    LoadPlan plan =
        new LoadPlan(
            cluster.endpoints(),
            size.connections,
            1,
            1,
            workload,
            new LoadPlan.Timing(before, length, TIMEOUT, 0));
    return new LoadRun(plan, cluster.processes(), line -> progress.accept(what + line)).run();
  }
}
