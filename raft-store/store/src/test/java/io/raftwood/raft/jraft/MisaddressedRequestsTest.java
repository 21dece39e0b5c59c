package io.raftwood.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.peer.NodeAddress;
import io.raftwood.peer.PeerException;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.identity.LocalNode;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which kinds of requests reach a service, by who sends them and who is at the address. */
class MisaddressedRequestsTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final Set<PeerMessageKind> ALL = EnumSet.allOf(PeerMessageKind.class);
  private static final Set<PeerMessageKind> ACROSS_CLUSTERS =
      EnumSet.of(
          PeerMessageKind.HELLO, PeerMessageKind.RECOVERY_FACTS, PeerMessageKind.RECOVERY_STEP);

  private final List<Integer> ports = FreePorts.take(2);
  private final NodeAddress there = new NodeAddress("127.0.0.1", ports.get(1));
  private final JRaftRuntime asking = new JRaftRuntime(new NodeAddress("127.0.0.1", ports.get(0)));
  private final JRaftRuntime serving = new JRaftRuntime(there);
  private final Set<PeerMessageKind> served = ConcurrentHashMap.newKeySet();

  /** A node whose map has {@code meant} at every address. */
  private record Node(String name, Optional<String> clusterId, Optional<String> meant)
      implements LocalNode {
    Node(String name, String clusterId) {
      this(name, Optional.of(clusterId), Optional.of("n2"));
    }

    @Override
    public Optional<String> nodeAt(NodeAddress address) {
      return meant;
    }
  }

  @BeforeEach
  void start() {
    for (PeerMessageKind kind : ALL) {
      serving.serve(
          kind,
          request -> {
            served.add(kind);
            return CompletableFuture.completedFuture(request);
          });
    }
    asking.start();
    serving.start();
  }

  @AfterEach
  void stop() {
    asking.close();
    serving.close();
  }

  @Test
  void theNodeThatIsMeantServes() {
    asking.identify(new Node("n1", "ours"));
    serving.identify(new Node("n2", "ours"));
    assertThat(servedKinds()).isEqualTo(ALL);
  }

  @Test
  void aNodeOfAnotherClusterCountsAsDown() {
    asking.identify(new Node("n1", "ours"));
    serving.identify(new Node("n2", "theirs"));

    assertThat(servedKinds()).isEqualTo(ACROSS_CLUSTERS);
    assertThat(catchThrowableOfType(CompletionException.class, call(PeerMessageKind.FORWARD)::join))
        .hasMessageContaining("it is node 'n2' of cluster theirs");
  }

  @Test
  void onlyTheCallerOfItsOwnSuccessorIsToldSo() {
    AtomicInteger told = new AtomicInteger();
    asking.onSucceeded(told::incrementAndGet);
    serving.onSucceeded(() -> told.addAndGet(100));
    asking.identify(new Node("n1", "ours"));

    for (String predecessor : List.of("others", "ours")) {
      assertThat(told).hasValue(0);
      serving.identify(new Successor(List.of("oldest", predecessor)));
      assertThat(
              catchThrowableOfType(CompletionException.class, call(PeerMessageKind.REPORT)::join))
          .isNotNull();
    }
    assertThat(told).hasValue(1);
  }

  private record Successor(List<String> predecessors) implements LocalNode {
    @Override
    public String name() {
      return "n2";
    }

    @Override
    public Optional<String> clusterId() {
      return Optional.of("theirs");
    }

    @Override
    public Optional<String> nodeAt(NodeAddress address) {
      return Optional.empty();
    }
  }

  @Test
  void soDoesAnotherNodeOfTheSameCluster() {
    asking.identify(new Node("n1", "ours"));
    serving.identify(new Node("n3", "ours"));

    assertThat(servedKinds()).isEqualTo(ACROSS_CLUSTERS);
  }

  @Test
  void aNewcomerWithoutAMapMeansAnyNodeOfItsCluster() {
    asking.identify(new Node("n4", Optional.of("ours"), Optional.empty()));
    serving.identify(new Node("n3", "ours"));

    assertThat(servedKinds()).isEqualTo(ALL);
  }

  @Test
  void aNodeWithoutAClusterServesOnlyWhatLeadsItToOne() {
    asking.identify(new Node("n1", "ours"));
    serving.identify(new Node("n2", Optional.empty(), Optional.empty()));

    assertThat(servedKinds())
        .containsAll(ACROSS_CLUSTERS)
        .filteredOn(kind -> !ACROSS_CLUSTERS.contains(kind))
        .containsOnly(
            PeerMessageKind.REPORT, PeerMessageKind.CLUSTER_COMMAND, PeerMessageKind.FEATURE_LEVEL);
    assertThat(
            serving
                .ownPort()
                .orElseThrow()
                .call(there, PeerMessageKind.FORWARD, Bytes.of(1), PATIENCE)
                .join())
        .as("its own warm-up")
        .isEqualTo(Bytes.of(1));
  }

  @Test
  void requestsWithoutAHeaderAreRefusedButForThoseOfANewcomer() {
    serving.identify(new Node("n2", "ours"));
    assertThat(servedKinds())
        .containsAll(ACROSS_CLUSTERS)
        .filteredOn(kind -> !ACROSS_CLUSTERS.contains(kind))
        .containsOnly(PeerMessageKind.CLUSTER_COMMAND, PeerMessageKind.FEATURE_LEVEL);
  }

  /** Sends each kind. What is refused must fail as certainly not delivered. */
  private Set<PeerMessageKind> servedKinds() {
    served.clear();
    for (PeerMessageKind kind : ALL) {
      try {
        assertThat(call(kind).join()).isEqualTo(Bytes.of(7));
      } catch (CompletionException e) {
        assertThat(((PeerException) e.getCause()).maybeDelivered()).as("%s", e).isFalse();
        assertThat(served).doesNotContain(kind);
      }
    }
    return Set.copyOf(served);
  }

  private CompletableFuture<Bytes> call(PeerMessageKind kind) {
    return asking.transport().call(there, kind, Bytes.of(7), PATIENCE);
  }
}
