package io.raftwood.server.redis.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.server.redis.sentinel.Hello.Choice;
import io.raftwood.server.redis.sentinel.Hello.Ports;
import io.raftwood.server.redis.sentinel.Hello.State;
import io.raftwood.server.redis.sentinel.Topology.Instance;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Three nodes that exchange hellos under one clock. */
class MasterElectionTest {
  private static final List<String> NAMES = List.of("n1", "n2", "n3");
  private static final Duration SILENCE = Duration.ofSeconds(3);

  private final AtomicLong nanos = new AtomicLong();
  private final Map<String, MasterElection> nodes = new TreeMap<>();
  private final Map<String, State> states = new TreeMap<>();
  private final Set<String> isolated = new HashSet<>();
  private final Set<String> frozen = new HashSet<>();
  private final Set<String> plainOnly = new HashSet<>();
  private final Set<String> withClusterPort = new HashSet<>();
  private final Set<String> farZone = new HashSet<>();
  private String leader = "n2";
  private Optional<String> sharedHost = Optional.empty();

  @BeforeEach
  void agree() {
    NAMES.forEach(this::restart);
    pass(1);
    assertThat(masters()).containsOnly("n2");
  }

  private void restart(String name) {
    nodes.put(name, new MasterElection(name, SILENCE, nanos::get));
    states.put(name, State.READY);
  }

  private void pass(double seconds) {
    for (int i = 0; i < 4 * seconds; i++) {
      nanos.addAndGet(250_000_000);
      NAMES.stream().filter(name -> !frozen.contains(name)).forEach(this::tick);
    }
  }

  private void tick(String name) {
    Hello own =
        new Hello(
            name,
            states.get(name),
            sharedHost.orElse(name),
            new Ports(6379, 26379, withClusterPort.contains(name) ? 7000 : 0),
            plainOnly.contains(name) ? Ports.NONE : new Ports(6380, 26380),
            Choice.NONE);
    Hello hello =
        nodes
            .get(name)
            .tick(
                own,
                new MasterElection.Cluster(
                    Set.copyOf(NAMES),
                    NAMES,
                    name.equals(leader),
                    node -> node.equals(leader) ? 1 : 0,
                    node -> farZone.contains(node) ? 1 : 0));
    for (String other : NAMES) {
      if (!other.equals(name)
          && !isolated.contains(name)
          && !isolated.contains(other)
          && !frozen.contains(other)) {
        nodes.get(other).serve(Hello.LAYOUT.encode(hello)).join();
      }
    }
  }

  private Optional<Topology> at(String name) {
    return nodes.get(name).topology(false, "reached");
  }

  private List<String> masters() {
    return NAMES.stream()
        .map(name -> at(name).map(now -> now.master().node()).orElse("none"))
        .toList();
  }

  @Test
  void reportsStandInForHellosUntilTheyEnd() {
    leader = "n1";
    isolated.add("n2");
    for (int second = 0; second < 10; second++) {
      nodes.get("n1").reported("n2", Duration.ofMillis(400));
      pass(1);
    }
    assertThat(at("n1").orElseThrow().master().node()).isEqualTo("n2");

    pass(2);
    assertThat(at("n1").orElseThrow().master().node()).isEqualTo("n1");
  }

  @Test
  void eachNodeListsTheOthers() {
    Topology topology = at("n1").orElseThrow();
    assertThat(topology.replicas())
        .extracting(Instance::address)
        .containsExactly("n1 6379", "n3 6379");
    assertThat(topology.sentinels())
        .extracting(Instance::address)
        .containsExactly("n2 26379", "n3 26379");
    Topology encrypted = nodes.get("n1").topology(true, "").orElseThrow();
    assertThat(encrypted.master().address()).isEqualTo("n2 6380");
    assertThat(encrypted.sentinels()).extracting(Instance::port).containsOnly(26380);
  }

  @Test
  void theMasterHasAClusterPortOnceAnyNodeHasOne() {
    withClusterPort.add("n3");
    pass(1);
    assertThat(masters()).containsOnly("n3");
    withClusterPort.addAll(NAMES);
    pass(1);
    Topology shard = nodes.get("n1").shard(false, "").orElseThrow();
    assertThat(shard.master().address()).isEqualTo("n3 7000");
    assertThat(shard.replicas()).hasSize(2);
  }

  @Test
  void theMasterIsInThePreferredZoneWhileThatIsUp() {
    farZone.addAll(List.of("n1", "n2"));
    pass(1);
    assertThat(masters()).containsOnly("n3");

    frozen.add("n3");
    pass(8);
    assertThat(at("n1").orElseThrow().master().node()).isEqualTo("n2");
  }

  @Test
  void anElectionMovesNoClient() {
    leader = "";
    pass(8);
    leader = "n1";
    pass(8);
    assertThat(masters()).containsOnly("n2");
    assertThat(at("n3").orElseThrow().master().down()).isFalse();
  }

  @Test
  void aSilentMasterNamesNobodyBeforeItIsReplacedAndDoesNotReturn() {
    Topology before = at("n1").orElseThrow();
    isolated.add("n2");
    leader = "n3";
    for (int i = 0; i < 16; i++) {
      pass(0.25);
      assertThat(
              masters().stream().filter(master -> !master.equals("none")).distinct().count() == 1
                  || at("n2").isEmpty())
          .isTrue();
    }
    assertThat(masters()).containsExactly("n3", "none", "n3");
    assertThat(at("n1").orElseThrow().eventsSince(before, "m"))
        .extracting(event -> event.channel() + " " + event.message())
        .containsExactly(
            "+switch-master m n2 6379 n3 6379",
            "+slave slave n2:6379 n2 6379 @ m n3 6379",
            "+sdown slave n2:6379 n2 6379 @ m n3 6379",
            "+sdown sentinel n2:26379 n2 26379 @ m n3 6379");
    isolated.clear();
    leader = "n2";
    pass(5);
    assertThat(masters()).containsOnly("n3");
  }

  @Test
  void aStoppingMasterStaysUpUntilTheNextLeaderHasChosen() {
    states.put("n2", State.STOPPING);
    leader = "";
    pass(1);
    assertThat(masters()).containsOnly("n2");
    assertThat(at("n1").orElseThrow().master().down()).isFalse();
    assertThat(nodes.get("n2").awaitsSuccessor()).isTrue();
    assertThat(nodes.get("n1").isStopping("n2")).isTrue();
    leader = "n1";
    pass(0.25);
    assertThat(masters()).containsOnly("n1");
    assertThat(nodes.get("n2").awaitsSuccessor()).isFalse();
  }

  @Test
  void aDegradedNodeIsBetterThanNone() {
    NAMES.forEach(name -> states.put(name, State.DEGRADED));
    leader = "n1";
    pass(5);
    assertThat(at("n1").orElseThrow().master())
        .isEqualTo(new Instance("master", "n2", "n2", 6379, false));
    isolated.add("n2");
    pass(4);
    assertThat(masters()).containsExactly("n1", "none", "n1");
  }

  @Test
  void aMasterThatOneKindOfSentinelCannotNameIsReplaced() {
    plainOnly.add("n2");
    pass(1);
    assertThat(nodes.get("n1").topology(true, "").orElseThrow().master().port()).isEqualTo(6380);
  }

  @Test
  void aLeaderThatIsNotReadyChoosesAnother() {
    leader = "n1";
    states.put("n1", State.UNAVAILABLE);
    states.put("n2", State.UNAVAILABLE);
    pass(1);
    assertThat(masters()).containsOnly("n3");
  }

  @Test
  void aLeaderThatWasFrozenOrRestartedFirstListens() {
    leader = "n1";
    frozen.add("n1");
    pass(10);
    frozen.clear();
    isolated.add("n2");
    pass(1);
    restart("n1");
    pass(1);
    isolated.clear();
    pass(5);
    assertThat(masters()).containsOnly("n2");
  }

  @Test
  void twoChoicesOfOneEpochConverge() {
    for (String name : List.of("n1", "n3")) {
      Hello hello =
          new Hello(name, State.READY, name, new Ports(6379, 0), Ports.NONE, new Choice(9, name));
      nodes.get(name).serve(Hello.LAYOUT.encode(hello)).join();
    }
    pass(1);
    assertThat(masters()).containsOnly("n3");
  }

  @Test
  void anAddressThatNodesShareIsListedOnce() {
    sharedHost = Optional.of("proxy");
    pass(1);
    Topology topology = at("n1").orElseThrow();
    assertThat(topology.master().host()).isEqualTo("proxy");
    assertThat(topology.replicas()).isEmpty();
    assertThat(topology.sentinels()).isEmpty();
  }

  @Test
  void aNodeCannotSpeakForAnother() {
    Hello forged = new Hello("n2", State.STOPPING, "", Ports.NONE, Ports.NONE, Choice.NONE);
    assertThat(nodes.get("n1").serve(Optional.of("n3"), Hello.LAYOUT.encode(forged)))
        .isCompletedExceptionally();
    assertThat(nodes.get("n1").isStopping("n2")).isFalse();
  }
}
