package io.raftwood.server.member;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.IoErrors;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.level.Feature;
import io.raftwood.membership.join.DataDirectory;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.PeerService;
import io.raftwood.peer.PeerTransport;
import io.raftwood.storage.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether any node has ever had a watcher or subscriber. Until then no client has a cursor, and the
 * buffers of changes and events stay small. A node that knows of one remembers that on its disk,
 * and tells each other node once, so a watcher can resume anywhere. Thread-safe; nothing blocks.
 */
public final class WatchDemand implements PeerService {
  /** Enough for what is written while the first watcher's news is on its way. */
  static final long UNWATCHED_BYTES = 1 << 20;

  private static final Logger LOG = LoggerFactory.getLogger(WatchDemand.class);

  /** A directory of an earlier release lacks it, and may have had watchers. */
  private static final String MARK = "unwatched";

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final Path mark;
  private final Supplier<List<NodeRecord>> nodes;
  private final PeerTransport transport;
  private final Executor disk;

  /** The incarnations that have confirmed the news, or to which it is on its way. */
  private final Set<String> told = ConcurrentHashMap.newKeySet();

  private volatile boolean watched;

  /** Nodes of an earlier release neither send the message nor understand it. */
  private volatile boolean allTell;

  /**
   * Reads the mark in {@code data}, or makes it at the first start.
   *
   * @param nodes all members; this one tells itself, which removes its mark
   * @param disk may wait for the disk
   */
  public WatchDemand(
      DataDirectory data,
      Supplier<List<NodeRecord>> nodes,
      PeerTransport transport,
      Executor disk) {
    this.mark = data.path().resolve(MARK);
    this.nodes = nodes;
    this.transport = transport;
    this.disk = disk;
    if (data.current().starts() == 1) {
      try {
        Files.write(mark, new byte[0]);
      } catch (IOException e) {
        LOG.info("the watch buffers get their full size: {}", IoErrors.describe(mark, e));
      }
    }
    watched = !Files.exists(mark);
  }

  /** How much of its {@code configured} bytes a buffer may take at each moment. */
  public LongSupplier budget(long configured) {
    return () -> watched || !allTell ? configured : Math.min(configured, UNWATCHED_BYTES);
  }

  /** A watcher or subscriber begins on this node. */
  public void noteWatcher() {
    if (!watched) {
      watched = true;
      tell();
    }
  }

  /** Tells the nodes that are new, or have not confirmed. {@code level} is the cluster's. */
  public void tick(int level) {
    allTell = Feature.NEWS_BETWEEN_NODES.isEnabledAt(level);
    if (watched) {
      tell();
    }
  }

  private void tell() {
    for (NodeRecord node : allTell ? nodes.get() : List.<NodeRecord>of()) {
      if (node.registered() && told.add(node.incarnation())) {
        transport
            .call(node.raft(), PeerMessageKind.WATCHED, Bytes.EMPTY, TIMEOUT)
            .whenComplete((reply, failure) -> {
              if (failure != null) {
                told.remove(node.incarnation());
              }
            });
      }
    }
  }

  @Override
  public CompletableFuture<Bytes> serve(Bytes request) {
    noteWatcher();
    return CompletableFuture.supplyAsync(this::removeMark, disk);
  }

  private Bytes removeMark() {
    try {
      Files.deleteIfExists(mark);
      DurableFiles.sync(mark.getParent());
      return Bytes.EMPTY;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
