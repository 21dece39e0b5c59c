package io.raftwood.routing;

import io.raftwood.bytes.Bytes;
import io.raftwood.peer.NodeAddress;
import io.raftwood.peer.PeerException;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.PeerTransport;
import io.raftwood.slot.Slot;
import io.raftwood.slot.SlotSpan;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** Other nodes, and what this one ("self") knows of them. A node that never answers times out. */
final class FakeNetwork implements PeerTransport, GroupLocator {
  /** Node and request of each call so far. */
  final List<String> asked = new CopyOnWriteArrayList<>();

  /** Every request that was sent. */
  final List<ForwardRequest> requests = new CopyOnWriteArrayList<>();

  /** The requests that were counted as atomic. */
  final List<String> counted = new CopyOnWriteArrayList<>();

  volatile Optional<String> group = Optional.of(FakeGroup.NAME);

  /** From 1 on, the upper half of the slots belongs to {@code data-1}. */
  volatile int slotEpoch;

  /** How often {@link #hears} was asked. */
  final AtomicInteger listened = new AtomicInteger();

  volatile boolean heard;
  volatile int ruleEpoch;
  volatile boolean ruleChanging;
  volatile Optional<String> leader = Optional.empty();
  volatile List<String> hosts = List.of("node1", "node2", "node3");

  private final Map<String, Function<ForwardRequest, CompletableFuture<Bytes>>> nodes =
      new ConcurrentHashMap<>();

  /** From now on {@code node} answers so. */
  void replies(String node, Function<ForwardRequest, CompletableFuture<Bytes>> reply) {
    nodes.put(node, reply);
  }

  /** From now on {@code node} answers with a copy of {@code reply}. */
  void replies(String node, Bytes reply) {
    replies(node, request -> CompletableFuture.completedFuture(reply));
  }

  /** From now on calls to {@code node} fail so. */
  void fails(String node, PeerException failure) {
    replies(node, request -> CompletableFuture.failedFuture(failure));
  }

  /** From now on {@code node} takes requests and never answers. */
  void silent(String node) {
    replies(node, request -> new CompletableFuture<>());
  }

  @Override
  public CompletableFuture<Bytes> call(
      NodeAddress address, PeerMessageKind kind, Bytes bytes, Duration timeout) {
    ForwardRequest request = ForwardRequest.decode(bytes);
    asked.add(address.host());
    requests.add(request);
    return nodes
        .get(address.host())
        .apply(request)
        .copy()
        .orTimeout(Math.max(1, timeout.toMillis()), TimeUnit.MILLISECONDS)
        .exceptionallyCompose(failure ->
            CompletableFuture.failedFuture(
                failure.getCause() instanceof PeerException
                    ? failure.getCause()
                    : new PeerException("no answer in time", true)));
  }

  @Override
  public Optional<String> groupOf(int slot) {
    return slotEpoch > 0 && slot >= Slot.COUNT / 2 ? Optional.of("data-1") : group;
  }

  @Override
  public void together(String command, SlotSpan span) {
    counted.add(command);
  }

  @Override
  public boolean isRuleChanging() {
    return ruleChanging;
  }

  @Override
  public int ruleEpoch() {
    return ruleEpoch;
  }

  @Override
  public int slotEpoch() {
    return slotEpoch;
  }

  @Override
  public int slotEpochOf(String name) {
    return slotEpoch;
  }

  @Override
  public void moved(String name, int from) {
    slotEpoch = from + 1;
  }

  @Override
  public Optional<String> leaderOf(String name) {
    return leader;
  }

  @Override
  public boolean hears(String node) {
    listened.incrementAndGet();
    return heard;
  }

  @Override
  public List<String> hostsOf(String name) {
    return hosts;
  }

  @Override
  public Optional<NodeAddress> raftAddressOf(String node) {
    return nodes.containsKey(node) ? Optional.of(new NodeAddress(node, 7400)) : Optional.empty();
  }

  @Override
  public String self() {
    return "self";
  }
}
