package io.raftwood.raft.jraft.request;

import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import io.raftwood.raft.queue.LeaderLease;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Refuses votes that could make a leader while another's lease runs: two leaders would then serve
 * reads. Refused are pre-votes <em>and</em> votes within one election timeout of an append from a
 * live leader, and within one election timeout of the start of a replica that has a past it cannot
 * remember. JRaft itself refuses pre-votes only, and forgets after a restart. A replica's vote for
 * itself counts like one for another: JRaft's stands for election although a leader came back while
 * it asked around. Thread-safe.
 */
public final class ElectionGuard {
  private final LongSupplier nanoClock;
  private final Map<String, Member> members = new ConcurrentHashMap<>();

  public ElectionGuard(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /**
   * Begins to guard a replica.
   *
   * @param key group and peer id as they appear in requests, see {@link #key}
   * @param hasPast whether the replica may have replied to a leader before this process started
   */
  public void register(String key, LeaderLease lease, long electionTimeoutNanos, boolean hasPast) {
    long now = nanoClock.getAsLong();
    long quietUntil = hasPast ? now + electionTimeoutNanos : now;
    members.put(key, new Member(lease, electionTimeoutNanos, quietUntil));
  }

  public void unregister(String key) {
    members.remove(key);
  }

  /** Names a replica among all that run in this process. */
  public static String key(String groupId, String peerId) {
    return groupId + "/" + peerId;
  }

  /** A leader of {@code term} sent an append or heartbeat. Called before it is processed. */
  void leaderSeen(String groupId, String peerId, long term) {
    Member member = members.get(key(groupId, peerId));
    if (member != null) {
      member.leaderSeen(term, nanoClock.getAsLong());
    }
  }

  /**
   * The leader of {@code term} is about to hand over to {@code target} and has given up its lease:
   * votes for that target are in order.
   */
  void transferAnnounced(String key, long term, String target) {
    Member member = members.get(key);
    if (member != null) {
      member.announcement = new Announcement(term, target);
    }
  }

  /**
   * Runs {@code vote} if the request may reach the node. For a real vote, this replica's own lease
   * is dropped first: the node may step down while processing it. A concurrent append waits, so
   * that either its reply reflects the vote or the vote sees the append.
   */
  <T> Optional<T> vote(RequestVoteRequest request, Supplier<T> vote) {
    Member member = members.get(key(request.getGroupId(), request.getPeerId()));
    if (member == null) {
      return Optional.of(vote.get());
    }
    synchronized (member) {
      if (quiet(member, request)) {
        return Optional.empty();
      }
      if (!request.getPreVote()) {
        member.lease.drop(request.getTerm() - 1);
      }
      return Optional.of(vote.get());
    }
  }

  /**
   * Whether the replica that is about to send {@code request} may stand for election. Never waits:
   * it is asked with the node's lock held.
   */
  public boolean mayStand(RequestVoteRequest request) {
    Member member = members.get(key(request.getGroupId(), request.getServerId()));
    return member == null || !quiet(member, request);
  }

  private boolean quiet(Member member, RequestVoteRequest request) {
    return !member.announced(request.getTerm(), request.getServerId())
        && nanoClock.getAsLong() - member.quietUntil < 0;
  }

  private record Announcement(long term, String target) {}

  private static final class Member {
    final LeaderLease lease;
    final long electionTimeoutNanos;
    volatile long quietUntil;
    volatile long leaderTerm;
    volatile Announcement announcement = new Announcement(-1, "");

    Member(LeaderLease lease, long electionTimeoutNanos, long quietUntil) {
      this.lease = lease;
      this.electionTimeoutNanos = electionTimeoutNanos;
      this.quietUntil = quietUntil;
    }

    /** An append of an older term is from a leader already replaced: it earns no protection. */
    synchronized void leaderSeen(long term, long now) {
      if (term >= leaderTerm) {
        leaderTerm = term;
        quietUntil = Math.max(quietUntil, now + electionTimeoutNanos);
      }
    }

    boolean announced(long requestTerm, String candidate) {
      Announcement now = announcement;
      return requestTerm == now.term + 1 && candidate.equals(now.target);
    }
  }
}
