package io.raftwood.peer.identity;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.bytes.PrintableBytes;
import io.raftwood.peer.NodeAddress;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.RefusalLog;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node from serving a request that was meant for another cluster or another node (decision
 * 48). Each request has an {@link IdentityHeader}, which the receiver checks before any service
 * sees the request. Thread-safe; never blocks.
 */
public final class IdentityCheck {
  /** Added to a tag. A build that would ignore the header knows no such tag, and serves nothing. */
  private static final int CHECKED = 0x80;

  /**
   * The objection of a node that is about to join or found a cluster, which is no cause to warn.
   */
  private static final String NO_CLUSTER = "it belongs to no cluster yet";

  private static final Logger LOG = LoggerFactory.getLogger(IdentityCheck.class);

  /** Stands for the cluster in requests to this process, which may precede its cluster. */
  private final String process = UUID.randomUUID().toString();

  private final NodeAddress address;
  private final RefusalLog refusals = new RefusalLog(System::nanoTime, LOG::warn);
  private volatile Optional<LocalNode> local = Optional.empty();
  private volatile Runnable succeeded = () -> {};

  /** For the node at {@code address}. It checks nothing until it is told who it is. */
  public IdentityCheck(NodeAddress address) {
    this.address = address;
  }

  public void identify(LocalNode node) {
    local = Optional.of(node);
  }

  /** Sets the task that runs when another cluster turns out to have succeeded this node's. */
  public void onSucceeded(Runnable task) {
    succeeded = task;
  }

  /** A node that this one has called has refused it with {@code objection}. */
  public void rejected(String objection) {
    if (local
        .flatMap(LocalNode::clusterId)
        .filter(own -> Succession.claims(objection, own))
        .isPresent()) {
      succeeded.run();
    }
  }

  /** The header of a request to the node at {@code to}. */
  public Bytes header(NodeAddress to) {
    return local
        .map(self ->
            new IdentityHeader(
                to.equals(address) ? process : self.clusterId().orElse(""),
                self.name(),
                self.nodeAt(to).orElse("")))
        .map(IdentityHeader.LAYOUT::encode)
        .orElse(Bytes.EMPTY);
  }

  /** The tag under which a request of {@code kind} is sent. */
  public int wireTag(PeerMessageKind kind) {
    int tag = kind.tag();
    return local.isPresent() && needsHeader(tag) ? tag | CHECKED : tag;
  }

  /** The {@link PeerMessageKind#tag} of a request that was sent under {@code wireTag}. */
  public static int tag(int wireTag) {
    return wireTag & ~CHECKED;
  }

  /**
   * Why this node must not serve a request; empty if it may. Logs a stranger.
   *
   * @param host where the request came from
   */
  public Optional<String> objection(int tag, Bytes header, Supplier<String> host) {
    if (local.isEmpty() || crossesClusters(tag)) {
      return Optional.empty();
    }
    LocalNode self = local.get();
    if (header.isEmpty()) {
      return needsHeader(tag)
          ? refuse(self, host.get(), "a node that does not name its cluster")
          : Optional.empty();
    }
    try {
      return objection(self, tag, IdentityHeader.LAYOUT.decode(header), host);
    } catch (MalformedBytesException e) {
      return refuse(self, host.get(), "a node whose header cannot be read");
    }
  }

  private Optional<String> objection(
      LocalNode self, int tag, IdentityHeader header, Supplier<String> host) {
    if (header.clusterId().equals(process)) {
      return Optional.empty();
    }
    Optional<String> own = self.clusterId();
    if (own.isEmpty()) {
      // By a report, a node that would found a cluster learns that it has one.
      return admitsNewcomers(tag) || tag == PeerMessageKind.REPORT.tag()
          ? Optional.empty()
          : Optional.of(NO_CLUSTER);
    }
    boolean meant = header.receiver().isEmpty() || header.receiver().equals(self.name());
    if (meant && header.clusterId().equals(own.get())) {
      return Optional.empty();
    }
    String who =
        "node '%s' of cluster %s, which expects %s here"
            .formatted(
                header.sender(),
                header.clusterId(),
                header.receiver().isEmpty() ? "one of its nodes" : "'" + header.receiver() + "'");
    return refuse(self, host.get(), who);
  }

  private Optional<String> refuse(LocalNode self, String host, String who) {
    refusals.tell(host, PrintableBytes.escaped("refused requests from " + host + ": it is " + who));
    return Optional.of(
        "it is node '%s' of cluster %s".formatted(self.name(), self.clusterId().orElse("(none)"))
            + Succession.claim(self.predecessors()));
  }

  /** Logs that the node at {@code at} is not the one that was meant, and {@code why}. */
  public void metStranger(NodeAddress at, String why) {
    rejected(why);
    if (!why.equals(NO_CLUSTER)) {
      String meant =
          local.flatMap(self -> self.nodeAt(at)).map(name -> " '" + name + "'").orElse("");
      refusals.tell(
          at.toString(),
          PrintableBytes.escaped(
              "node" + meant + " counts as down: another one replies at " + at + "; " + why));
    }
  }

  private static boolean needsHeader(int tag) {
    return !crossesClusters(tag) && !admitsNewcomers(tag);
  }

  /**
   * These find out which cluster a node belongs to, or change that, and have rules of their own.
   */
  private static boolean crossesClusters(int tag) {
    return tag == PeerMessageKind.HELLO.tag()
        || tag == PeerMessageKind.RECOVERY_FACTS.tag()
        || tag == PeerMessageKind.RECOVERY_STEP.tag();
  }

  /** By these a newcomer learns that its build is too old. They name their cluster themselves. */
  private static boolean admitsNewcomers(int tag) {
    return tag == PeerMessageKind.CLUSTER_COMMAND.tag()
        || tag == PeerMessageKind.FEATURE_LEVEL.tag();
  }
}
