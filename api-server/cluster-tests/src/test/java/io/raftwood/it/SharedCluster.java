package io.raftwood.it;

import io.raftwood.fixtures.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * The cluster of all tests that are {@link OnSharedCluster}: started by the first, stopped when a
 * test starts one of its own, because two at a time on two cores change leaders where nobody counts
 * on it.
 */
public final class SharedCluster implements ParameterResolver {
  /** With several groups, whoever counts on there being one is noticed. */
  private static final ClusterSpec SPEC =
      ClusterSpec.calm().with("auth.iterations", "1000").withDataGroups(3).withFourIoThreads();

  private static final String REDIS_PORT = "RAFTWOOD_REDIS_PORT";

  private static Optional<SharedCluster.Running> running = Optional.empty();

  private record Running(Cluster cluster, Path directory) {}

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext test) {
    return Cluster.class.isAssignableFrom(parameter.getParameter().getType());
  }

  @Override
  public Cluster resolveParameter(ParameterContext parameter, ExtensionContext test) {
    test.getRoot()
        .getStore(Namespace.create(SharedCluster.class))
        .computeIfAbsent("stop", key -> (AutoCloseable) SharedCluster::stop);
    return cluster(parameter.getParameter().getType() == ProcessCluster.class);
  }

  private static synchronized Cluster cluster(boolean processes) {
    try {
      if (running.isEmpty() || (running.get().cluster() instanceof ProcessCluster) != processes) {
        Path directory = Files.createTempDirectory("raftwood-shared");
        Cluster cluster =
            processes
                ? ProcessCluster.start(SPEC, directory)
                : EmbeddedCluster.start(withRedisPort(), directory);
        running = Optional.of(new Running(cluster, directory));
      }
      return running.get().cluster();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static ClusterSpec withRedisPort() {
    return SPEC.withEnvironment(0, Map.of(REDIS_PORT, FreePorts.take(1).getFirst().toString()));
  }

  /** The Redis port of the embedded cluster, which only its first node has. */
  public static int redisPort(Cluster cluster) {
    return Integer.parseInt(cluster.spec().environments().get(0).get(REDIS_PORT));
  }

  /** Stops it if it runs. */
  public static synchronized void stop() throws IOException {
    if (running.isPresent()) {
      Running last = running.get();
      running = Optional.empty();
      last.cluster().close();
      try (Stream<Path> files = Files.walk(last.directory())) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
  }
}
