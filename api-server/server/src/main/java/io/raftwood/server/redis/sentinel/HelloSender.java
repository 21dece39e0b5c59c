package io.raftwood.server.redis.sentinel;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.PeerTransport;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Sends this node's {@link Hello} to the nodes that may not have it. For one thread. */
public final class HelloSender {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** After so many calls a hello is repeated to nodes that take only hellos for signs of life. */
  private static final int REPETITION = 2;

  /** The same for nodes that take reports too, in case one has restarted unnoticed. */
  private static final int RARE_REPETITION = 20;

  private final PeerTransport transport;
  private final Function<String, Optional<Hello>> heard;

  /** The hello in flight to each node, or its last one. */
  private final Map<String, Sent> sent = new HashMap<>();

  private long calls;

  /** {@code theirs} is what the receiver had said by then: after a restart it says otherwise. */
  private record Sent(
      Hello hello, Optional<Hello> theirs, long call, CompletableFuture<Bytes> reply) {}

  /** {@code heard} has the last hello of each node. */
  public HelloSender(PeerTransport transport, Function<String, Optional<Hello>> heard) {
    this.transport = transport;
    this.heard = heard;
  }

  /**
   * To be called four times a second. Sends one hello at a time, so that they arrive in order.
   *
   * @param reportsCount whether all nodes take a report for the repetition of a hello
   */
  public void send(Hello hello, List<NodeRecord> nodes, boolean reportsCount) {
    calls++;
    sent.keySet().retainAll(nodes.stream().map(NodeRecord::name).collect(Collectors.toSet()));
    for (NodeRecord other : nodes) {
      Sent last = sent.get(other.name());
      Optional<Hello> theirs = heard.apply(other.name());
      if (!other.name().equals(hello.node())
          && (last == null || isDue(last, hello, theirs, reportsCount))) {
        Bytes message = Hello.LAYOUT.encode(hello);
        var reply = transport.call(other.raft(), PeerMessageKind.SENTINEL_HELLO, message, TIMEOUT);
        sent.put(other.name(), new Sent(hello, theirs, calls, reply));
      }
    }
  }

  private boolean isDue(Sent last, Hello hello, Optional<Hello> theirs, boolean reportsCount) {
    if (!last.reply().isDone()) {
      return false;
    }
    boolean kept = reportsCount && !last.reply().isCompletedExceptionally();
    return !last.hello().equals(hello)
        || (kept && !last.theirs().equals(theirs))
        || calls - last.call() >= (kept ? RARE_REPETITION : REPETITION);
  }
}
