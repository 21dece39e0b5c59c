package io.raftwood.it.operations;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.CliService;
import com.alipay.sofa.jraft.JRaftUtils;
import com.alipay.sofa.jraft.RaftServiceFactory;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.option.CliOptions;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.client.JavaPage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** What an operator does with JRaft's own client, and what comes of it. */
final class JRaftCommands {
  private static final int WIRE_DIGITS = 16;

  private final Cluster cluster;
  private final String group;
  private final String suffix;
  private final String raftGroup;
  private final List<PeerId> peers;
  private final Configuration all;

  /** Commands for {@code group}, in which all nodes vote. */
  JRaftCommands(Cluster cluster, String group) throws Exception {
    this.cluster = cluster;
    this.group = group;
    this.suffix = "-" + cluster.status(0).clusterId().substring(0, WIRE_DIGITS);
    this.raftGroup = group + suffix;
    this.peers =
        IntStream.range(0, cluster.size())
            .mapToObj(node -> new PeerId("127.0.0.1", cluster.node(node).raftPort()))
            .toList();
    this.all = new Configuration(peers);
  }

  /** Runs the manual's program, in {@code directory}. */
  void runExample(Path directory) throws Exception {
    Files.writeString(
        directory.resolve("Lead.java"), JavaPage.block("docs/operations/jraft-cli.md", "java"));
    List<String> command =
        List.of(
            JavaPage.JAVA,
            "-cp",
            System.getProperty("java.class.path"),
            "Lead.java",
            raftGroup,
            all.toString());
    assertThat(JavaPage.run(directory, Map.of(), command).lines())
        .containsSubsequence("Status[OK]", "leader: " + peers.getLast());
  }

  /** Calls every method. At the end one node is stopped. */
  void check() throws InterruptedException {
    CliOptions options = new CliOptions();
    options.setTimeoutMs((int) Duration.ofSeconds(90).toMillis());
    CliService cli = RaftServiceFactory.createAndInitCliService(options);
    try {
      asks(cli);
      changes(cli);
      movesLeaders(cli);
      refuses(cli);
      noticesAStoppedNode(cli);
    } finally {
      cli.shutdown();
    }
  }

  private void asks(CliService cli) {
    int leads = cluster.awaitLeader(group);
    PeerId leader = new PeerId();
    ok(cli.getLeader(raftGroup, all, leader));
    assertThat(leader).isEqualTo(peers.get(leads));
    assertThat(cli.getPeers(raftGroup, all)).containsExactlyInAnyOrderElementsOf(peers);
    awaitAlive(cli, peers);
    assertThat(cli.getLearners(raftGroup, all)).isEmpty();
    assertThat(cli.getAliveLearners(raftGroup, all)).isEmpty();
    peers.forEach(peer -> ok(cli.snapshot(raftGroup, peer)));
  }

  private void changes(CliService cli) {
    int before = cluster.awaitLeader(group);
    int next = (before + 1) % peers.size();
    int other = (next + 1) % peers.size();
    ok(cli.transferLeader(raftGroup, all, peers.get(next)));
    assertThat(cluster.awaitLeader(group, before)).isEqualTo(next);
    ok(cli.removePeer(raftGroup, all, peers.get(other)));
    assertThat(cli.getPeers(raftGroup, all)).hasSize(2).doesNotContain(peers.get(other));
    refused(cli.transferLeader(raftGroup, all, peers.get(other)), "does not vote");
    Status ranked = cli.addPeer(raftGroup, all, JRaftUtils.getPeerId(peers.get(other) + "::100"));
    assertThat(ranked.getErrorMsg()).contains("election priority");
    ok(cli.addPeer(raftGroup, all, peers.get(other)));
    assertThat(cli.getPeers(raftGroup, all)).hasSize(3);
    ok(cli.addPeer(raftGroup, all, peers.get(other)));
    List<PeerId> twice = List.of(peers.get(next), peers.get(before), peers.get(next));
    ok(cli.changePeers(raftGroup, all, new Configuration(twice)));
    assertThat(cli.getPeers(raftGroup, all))
        .containsExactlyInAnyOrder(peers.get(next), peers.get(before));
    ok(cli.changePeers(raftGroup, all, all));
    assertThat(cli.getPeers(raftGroup, all)).containsExactlyInAnyOrderElementsOf(peers);
  }

  private void movesLeaders(CliService cli) {
    cluster.awaitSettled();
    for (String moved : List.of(group, "meta")) {
      // Once the leader is the preferred one, nothing else moves it.
      int before = cluster.awaitLeader(moved);
      ok(cli.transferLeader(moved + suffix, all, peers.get(before)));
      ok(cli.transferLeader(moved + suffix, all, PeerId.ANY_PEER));
      PeerId leader = new PeerId();
      ok(cli.getLeader(moved + suffix, all, leader));
      assertThat(leader).isNotEqualTo(peers.get(before));
    }
    Set<String> both = Set.of("data-0" + suffix, "data-1" + suffix);
    both.forEach(one -> ok(cli.transferLeader(one, all, peers.get(0))));
    Map<String, PeerId> leaders = new HashMap<>();
    ok(cli.rebalance(both, all, leaders));
    assertThat(leaders).containsOnlyKeys(both);
    assertThat(leaders.values()).doesNotHaveDuplicates();
  }

  private void refuses(CliService cli) {
    refused(cli.resetPeer(raftGroup, peers.get(0), all), "unsafe-recover");
    refused(cli.addLearners(raftGroup, all, List.of(peers.get(0))), "wanted placement");
    refused(cli.removeLearners(raftGroup, all, List.of(peers.get(0))), "wanted placement");
    refused(cli.resetLearners(raftGroup, all, List.of(peers.get(0))), "wanted placement");
    refused(cli.learner2Follower(raftGroup, all, peers.get(0)), "wanted placement");
    refused(cli.changePeers(raftGroup, all, new Configuration()), "needs a voter");
    refused(cli.removePeer("meta" + suffix, all, peers.get(0)), "follow from the nodes");
    assertThat(cli.getLeader(group, all, new PeerId()).getErrorMsg()).contains("in group " + group);
    refused(cli.addPeer(raftGroup, all, new PeerId("127.0.0.1", 1)), "no node of the cluster");
  }

  private void noticesAStoppedNode(CliService cli) throws InterruptedException {
    int leads = cluster.awaitLeader(group);
    int stopped = (leads + 1) % peers.size();
    cluster.stop(stopped);
    awaitAlive(cli, peers.stream().filter(peer -> !peer.equals(peers.get(stopped))).toList());
  }

  private void awaitAlive(CliService cli, List<PeerId> alive) {
    Await.until(
        "only " + alive + " alive",
        Duration.ofSeconds(60),
        () -> Set.copyOf(cli.getAlivePeers(raftGroup, all)).equals(Set.copyOf(alive)));
  }

  private void ok(Status status) {
    assertThat(status.isOk()).as("%s\n%s", status, cluster.logs()).isTrue();
  }

  private static void refused(Status status, String why) {
    assertThat(status.getRaftError()).as(status.toString()).isEqualTo(RaftError.EPERM);
    assertThat(status.getErrorMsg()).contains(why);
  }
}
