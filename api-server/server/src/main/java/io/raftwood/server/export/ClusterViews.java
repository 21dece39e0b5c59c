package io.raftwood.server.export;

import io.raftwood.backup.ArchivePage;
import io.raftwood.backup.BackupViews;
import io.raftwood.backup.WriteHolds;
import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.PeerTransport;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.server.export.ViewService.Request;
import io.raftwood.server.export.ViewService.Step;
import io.raftwood.server.export.ViewService.View;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * One view of each data group, all of one moment: each has the revision that its group had while
 * all nodes held writes back. Methods block, and throw {@link GroupUnavailableException}. Not
 * thread-safe.
 */
final class ClusterViews implements AutoCloseable {
  private static final int ATTEMPTS = 3;
  private static final Duration RENEWAL = BackupViews.IDLE_MAX.dividedBy(6);
  private static final Duration PAGE_TIMEOUT = BackupViews.IDLE_MAX.dividedBy(2);

  private final PeerTransport transport;
  private final ClusterMap map;
  private final List<String> nodes;
  private final String id = UUID.randomUUID().toString().replace("-", "");
  private Deadline renewal = Deadline.after(RENEWAL);

  /** A view that is open on {@code node}. */
  record Open(GroupRecord group, String node, View view) {}

  /** {@code nodes} are the ones that are up, the preferred source first. */
  ClusterViews(PeerTransport transport, ClusterMap map, List<String> nodes) {
    this.transport = transport;
    this.map = map;
    this.nodes = nodes;
  }

  List<Open> open() {
    if (map.dataGroups().size() == 1) {
      return openEach();
    }
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      try {
        List<View> held =
            askAll(Step.HOLD).stream().flatMap(reply -> View.LIST.decode(reply).stream()).toList();
        List<Open> views = openEach();
        if (views.stream()
            .allMatch(
                open -> held.contains(new View(open.group.name(), open.view.revision(), 0, 0)))) {
          return views;
        }
      } finally {
        askAll(Step.RELEASE);
      }
    }
    throw new GroupUnavailableException("the groups could not be read at one moment");
  }

  private List<Open> openEach() {
    List<CompletableFuture<Open>> opening = map.dataGroups().stream().map(this::open).toList();
    List<Open> views = opening.stream().map(ClusterViews::await).toList();
    if (views.stream()
        .anyMatch(open -> open.view.slots() != open.group.endSlot() - open.group.firstSlot())) {
      throw new GroupUnavailableException("a group is being split");
    }
    return views;
  }

  private CompletableFuture<Open> open(GroupRecord group) {
    String node =
        nodes.stream()
            .filter(group.voters()::contains)
            .findFirst()
            .orElseThrow(
                () -> new GroupUnavailableException("no voter of " + group.name() + " is up"));
    return send(node, new Request(Step.OPEN, id, group.name(), 0, Bytes.EMPTY))
        .thenApply(reply -> new Open(group, node, View.LAYOUT.decode(reply)));
  }

  ArchivePage page(Open open, int family, Bytes after) {
    keepOpen();
    return ArchivePage.decode(
        await(send(open.node, new Request(Step.PAGE, id, open.view.name(), family, after))));
  }

  /** Renews the views if that is due. */
  void keepOpen() {
    if (renewal.passed()) {
      renewal = Deadline.after(RENEWAL);
      askAll(Step.RENEW);
    }
  }

  /** The replies of the nodes that give one. */
  private List<Bytes> askAll(Step step) {
    Request request = new Request(step, id, "", 0, Bytes.EMPTY);
    List<CompletableFuture<Optional<Bytes>>> replies =
        nodes.stream()
            .map(node -> send(node, request).handle((reply, failure) -> Optional.ofNullable(reply)))
            .toList();
    return replies.stream().flatMap(reply -> reply.join().stream()).toList();
  }

  private CompletableFuture<Bytes> send(String node, Request request) {
    return transport.call(
        map.node(node).orElseThrow().raft(),
        PeerMessageKind.BACKUP_VIEWS,
        Request.LAYOUT.encode(request),
        request.step() == Step.PAGE ? PAGE_TIMEOUT : WriteHolds.LONGEST);
  }

  private static <T> T await(CompletableFuture<T> reply) {
    try {
      return reply.join();
    } catch (CompletionException e) {
      throw new GroupUnavailableException(e.getCause().getMessage());
    }
  }

  @Override
  public void close() {
    askAll(Step.END);
  }
}
