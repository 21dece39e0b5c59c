package io.raftwood.it;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.server.EmbeddedNode;
import io.raftwood.server.ServerMain;
import io.raftwood.server.config.ConfigLoader;
import io.raftwood.server.config.LoadedConfig;
import io.raftwood.server.log.Logging;
import io.raftwood.server.log.StartupLogging;
import io.raftwood.storage.DiskReads;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.LoggerFactory;

/**
 * A cluster of whole nodes in this JVM, with real ports and storage. They share the heap, the clock
 * and one log, which is in the first node's file. They can be stopped, but not killed or paused.
 */
public final class EmbeddedCluster implements Cluster {
  private final ClusterSpec spec;
  private final List<NodeFiles> files;
  private final Map<Integer, EmbeddedNode> nodes = new ConcurrentHashMap<>();

  private EmbeddedCluster(ClusterSpec spec, List<NodeFiles> files) {
    this.spec = spec;
    this.files = files;
  }

  /** Stops the shared cluster, starts all nodes and waits until they are settled. */
  public static EmbeddedCluster start(ClusterSpec spec, Path directory) throws IOException {
    SharedCluster.stop();
    List<NodeFiles> files = NodeFiles.configure(spec, directory, FreePorts.take(2 * spec.nodes()));
    EmbeddedCluster cluster = new EmbeddedCluster(spec, files);
    Logging.configure(cluster.config(0).config().log());
    try {
      cluster.startAll();
    } catch (IOException | RuntimeException | Error e) {
      cluster.closeNodes();
      throw e;
    }
    return cluster;
  }

  public DiskReads disk(int i) {
    return nodes.get(i).disk();
  }

  public LoadedConfig config(int i) {
    return ConfigLoader.loadNode(
        Optional.of(node(i).config()),
        spec.environments().getOrDefault(i, Map.of()),
        List.of("node.warm-up=0s", "cluster.founding-wait=0s", "log.file=" + node(0).log()));
  }

  @Override
  public ClusterSpec spec() {
    return spec;
  }

  @Override
  public int size() {
    return files.size();
  }

  @Override
  public NodeFiles node(int i) {
    return files.get(i);
  }

  @Override
  public void launch(int i) {
    FreePorts.awaitFree(node(i).raftPort());
    FreePorts.awaitFree(node(i).httpPort());
    nodes.put(i, new EmbeddedNode(config(i)));
  }

  @Override
  public int stop(int i) {
    return nodes.get(i).stop();
  }

  @Override
  public boolean running(int i) {
    return nodes.containsKey(i) && nodes.get(i).running();
  }

  @Override
  public boolean responding(int i) {
    return running(i);
  }

  /** Fails if a node had a fault: unlike a process, it may have gone on serving. */
  @Override
  public void close() {
    assertThat(closeNodes()).as(this::logs).doesNotContain(ServerMain.EXIT_FAULT);
  }

  private List<Integer> closeNodes() {
    List<Integer> exitCodes = new ArrayList<>();
    nodes.values().forEach(node -> exitCodes.add(node.close()));
    new StartupLogging().configure((LoggerContext) LoggerFactory.getILoggerFactory());
    return exitCodes;
  }
}
