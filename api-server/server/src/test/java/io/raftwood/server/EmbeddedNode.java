package io.raftwood.server;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.membership.join.JoinOutcome;
import io.raftwood.server.config.LoadedConfig;
import io.raftwood.server.replica.NodeExits;
import io.raftwood.storage.DiskReads;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A whole node in this JVM. What would end a process is logged and kept as its exit code. */
public final class EmbeddedNode implements NodeExits {
  private static final Logger LOG = LoggerFactory.getLogger(EmbeddedNode.class);

  private final CompletableFuture<Integer> exitCode = new CompletableFuture<>();
  private final ServerNode node;
  private final CompletableFuture<JoinOutcome> joined;
  private boolean closed;

  /** Opens the ports and begins to join the cluster. */
  public EmbeddedNode(LoadedConfig config) {
    node = new ServerNode(config, this);
    joined =
        node.start()
            .whenComplete((outcome, failure) -> {
              if (failure != null) {
                fault("the node cannot start", failure);
              } else if (outcome instanceof JoinOutcome.Refused why) {
                refused(why);
              }
            });
  }

  /** Returns once the node is a member, with its replicas started, or was refused. */
  void awaitJoined() {
    joined.join();
  }

  PrometheusRegistry registry() {
    return node.registry();
  }

  public DiskReads disk() {
    return node.disk();
  }

  /** Whether a process would still run. */
  public boolean running() {
    return !exitCode.isDone();
  }

  /** Hands leadership over and closes the node, as SIGTERM does; the exit code. */
  public int stop() {
    if (running()) {
      node.drain();
    }
    return close();
  }

  /** Closes the node at once; the exit code. */
  public synchronized int close() {
    if (!closed) {
      closed = true;
      node.close();
      exitCode.complete(ServerMain.EXIT_OK);
    }
    return exitCode.join();
  }

  @Override
  public void fault(String what, Throwable cause) {
    LOG.error("FAULT, the node ends: {}", what, cause);
    exitCode.complete(ServerMain.EXIT_FAULT);
  }

  @Override
  public void refused(JoinOutcome.Refused why) {
    LOG.error("refused ({}): {}", why.reason(), why.message());
    exitCode.complete(ServerMain.EXIT_REFUSED);
  }

  @Override
  public void removed(JoinOutcome.Refused why) {
    refused(why);
  }
}
