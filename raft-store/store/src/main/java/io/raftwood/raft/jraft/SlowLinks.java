package io.raftwood.raft.jraft;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.Utils;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.jraft.patch.AppendLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a leader give way if its heartbeats reach a majority of the voters, but the network holds up
 * its entries for them (decision 46). For the ticker, except {@link #givesWay}; never waits.
 */
final class SlowLinks {
  private static final Logger LOG = LoggerFactory.getLogger(SlowLinks.class);
  private static final Duration PROMPT_MIN = Duration.ofSeconds(1);

  /** A longer gap between two looks is a pause of the process, for which no link is blamed. */
  private static final Duration STEP_MAX = Duration.ofMillis(250);

  /** If the others have elected nobody in so many election timeouts, they need this replica. */
  private static final int SILENT_TIMEOUTS = 4;

  /** A follower reads nothing behind a large append until it has memory for it. */
  private static final Duration MEMORY_WAIT = Duration.ofSeconds(10);

  private final ReplicaNode node;
  private final ReplicationClient client;
  private final Runnable gaveWay;
  private final Duration electionTimeout;
  private final Duration prompt;
  private final Map<PeerId, LinkProbe> probes = new HashMap<>();
  private long lookedNanos = System.nanoTime();
  private Deadline silence = Deadline.after(Duration.ZERO);
  private Deadline probation = Deadline.after(Duration.ZERO);
  private volatile boolean silent;

  /** The voters whose pings were late at the leader's last look, if they were a majority. */
  private List<PeerId> late = List.of();

  private enum Link {
    SOUND,
    LATE,
    SLOW
  }

  SlowLinks(ReplicaNode node, ReplicationClient client, Runnable gaveWay) {
    this.node = node;
    this.client = client;
    this.gaveWay = gaveWay;
    electionTimeout = Duration.ofMillis(node.getOptions().getElectionTimeoutMs());
    prompt = Collections.max(List.of(PROMPT_MIN, electionTimeout.dividedBy(2)));
  }

  boolean givesWay() {
    return silent;
  }

  void look() {
    long now = System.nanoTime();
    Duration elapsed = Duration.ofNanos(Math.min(now - lookedNanos, STEP_MAX.toNanos()));
    lookedNanos = now;
    if (silent) {
      silent = !silence.passed() && !knowsOtherLeader();
    }
    if (!node.isLeader(false)) {
      probes.clear();
      // It has lost its quorum before the verdict, and with the longest log would win again.
      if (!late.isEmpty() && !knowsOtherLeader()) {
        giveWay(late);
      }
      late = List.of();
    } else if (probation.passed()) {
      // If every node's links are slow, elections help nobody: they must be rare.
      probe(elapsed);
    }
  }

  private boolean knowsOtherLeader() {
    return node.knownLeader()
        .filter(leader -> !leader.isEmpty() && !leader.equals(node.getServerId()))
        .isPresent();
  }

  private void probe(Duration elapsed) {
    List<PeerId> voters = node.knownConfiguration().getPeers();
    probes.keySet().retainAll(voters);
    List<PeerId> slow = new ArrayList<>();
    List<PeerId> heldUp = new ArrayList<>();
    for (PeerId voter : voters) {
      Link link = voter.equals(node.getServerId()) ? Link.SOUND : judge(voter, elapsed);
      if (link != Link.SOUND) {
        heldUp.add(voter);
      }
      if (link == Link.SLOW) {
        slow.add(voter);
      }
    }
    late = 2 * heldUp.size() > voters.size() ? heldUp : List.of();
    if (2 * slow.size() > voters.size()) {
      giveWay(slow);
    }
  }

  private void giveWay(List<PeerId> slow) {
    LOG.warn(
        "{}: SLOW LINK: the network holds up the entries for {}; giving way",
        node.getGroupId(),
        slow);
    silence = Deadline.after(electionTimeout.multipliedBy(SILENT_TIMEOUTS));
    probation = Deadline.after(JRaftRuntime.LINK_PROBATION);
    silent = true;
    late = List.of();
    probes.clear();
    // Each append that still trickled in would put off the follower's election.
    slow.forEach(voter -> client.resetConnections(voter.getEndpoint()));
    gaveWay.run();
  }

  private Link judge(PeerId voter, Duration elapsed) {
    LinkProbe probe =
        probes.computeIfAbsent(
            voter, one -> new LinkProbe(prompt, () -> client.pingBehindEntries(one.getEndpoint())));
    Endpoint follower = voter.getEndpoint();
    Duration needed =
        AppendLimits.allowance().plus(client.awaitsMemory(follower) ? MEMORY_WAIT : Duration.ZERO);
    Duration unheard =
        Duration.ofMillis(
            Utils.monotonicMs() - client.replicators().getLastRpcSendTimestamp(voter));
    boolean slow = probe.isSlow(elapsed, client.awaitsReply(follower), needed);
    // A follower that is down cannot succeed this leader.
    if (!probe.isLate()
        || !probe.isOvertaken(unheard)
        || unheard.compareTo(electionTimeout.multipliedBy(SILENT_TIMEOUTS)) >= 0) {
      return Link.SOUND;
    }
    return slow ? Link.SLOW : Link.LATE;
  }
}
