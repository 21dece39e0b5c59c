package io.raftwood.raft.jraft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.LeaderChangeContext;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.raft.ApplyProgress;
import io.raftwood.raft.SplitEvent;
import io.raftwood.raft.TestFault;
import io.raftwood.raft.apply.AppliedEntry;
import io.raftwood.raft.apply.ReplicaState;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.jraft.patch.LargeEntries;
import io.raftwood.raft.jraft.snapshot.SnapshotFiles;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;

/**
 * The state machine that JRaft calls on its apply thread: applies entries to the {@link
 * ReplicaState} and reports changes of role. Any throwable is a fault: the replica stops applying
 * and the node is told.
 */
final class GroupStateMachine extends StateMachineAdapter {
  private final ReplicaSpec spec;
  private final ReplicaState state;
  private final SnapshotFiles snapshots;
  private final ReplicaRole role;
  private final LongConsumer announce;
  private final LongFunction<Optional<LogEntry>> log;

  /**
   * {@code announce} gets the index of a commit that followers are to learn of at once; {@code log}
   * loads a large entry.
   */
  GroupStateMachine(
      ReplicaSpec spec,
      ReplicaState state,
      SnapshotFiles snapshots,
      ReplicaRole role,
      LongConsumer announce,
      LongFunction<Optional<LogEntry>> log) {
    this.log = log;
    this.spec = spec;
    this.announce = announce;
    this.state = state;
    this.snapshots = snapshots;
    this.role = role;
  }

  @Override
  public void onApply(Iterator entries) {
    List<Runnable> replies = new ArrayList<>();
    long bytes = 0;
    try (ReplicaState.Round round = state.beginRound()) {
      while (entries.hasNext()) {
        int hidden = LargeEntries.hiddenBytes(entries.getData());
        bytes += Math.max(hidden, entries.getData().remaining());
        long index = entries.getIndex();
        round.reportTo(
            entries.done() instanceof EntryClosure closure
                ? closure.applying()
                : ApplyProgress.IGNORED);
        AppliedEntry result =
            hidden > 0
                ? round.apply(index, entries.getTerm(), hidden, () -> load(index))
                : apply(round, index, entries.getTerm(), toBytes(entries.getData()));
        if (entries.done() instanceof EntryClosure closure) {
          replies.add(() -> closure.applied(result.results(), index));
        }
        if (round.isCommitted()) {
          // Results are working memory too, and the next entry may have to wait for some.
          reply(replies, bytes);
          bytes = 0;
        }
        entries.next();
      }
      round.commit();
    } catch (Throwable e) { // NOPMD a node must not go on with a hole, whatever made it
      entries.setErrorAndRollback(1, new Status(RaftError.ESTATEMACHINE, "%s", e.toString()));
      role.faulted("cannot apply entry " + entries.getIndex(), e);
      return;
    }
    reply(replies, bytes);
  }

  private void reply(List<Runnable> replies, long appliedBytes) {
    announce.accept(state.urgentIndex());
    role.applied(appliedBytes);
    replies.forEach(Runnable::run);
    replies.clear();
  }

  private Bytes load(long index) {
    return toBytes(log.apply(index).orElseThrow().getData());
  }

  /**
   * The seed is durable before the split is: a replay of the entry can take it, and nothing later
   * can.
   */
  private AppliedEntry apply(ReplicaState.Round round, long index, long term, Bytes entry) {
    Optional<KernelCommand.Split> split =
        round
            .splitBy(index, entry)
            .filter(due -> due.founders().contains(spec.self()) || spec.splits().takesEverySeed());
    if (split.isEmpty()) {
      return round.apply(index, term, entry);
    }
    // The other founders take their seeds at the same time.
    announce.accept(index);
    if (TestFault.LATE_SEED.active()) {
      round.apply(index, term, entry);
    }
    round.commit();
    spec.splits().seed(spec.group(), split.get(), state.tablet());
    AppliedEntry result = round.apply(index, term, entry);
    SplitEvent.NARROWED.log(spec.group(), split.get().child());
    return result;
  }

  @Override
  public void onSnapshotSave(SnapshotWriter writer, Closure done) {
    if (spec.splits().allowsSnapshot(state.ownership().epoch())) {
      snapshots.save(state, writer, done);
    } else {
      done.run(new Status(RaftError.EBUSY, "the group is being split"));
    }
  }

  @Override
  public boolean onSnapshotLoad(SnapshotReader reader) {
    try {
      snapshots.load(state, reader);
      return true;
    } catch (Throwable e) { // NOPMD see onApply
      role.faulted("cannot load the snapshot in " + reader.getPath(), e);
      return false;
    }
  }

  @Override
  public void onLeaderStart(long term) {
    role.leaderStarted(term);
  }

  @Override
  public void onLeaderStop(Status status) {
    role.leaderStopped();
  }

  @Override
  public void onStartFollowing(LeaderChangeContext context) {
    role.following(context.getTerm());
  }

  @Override
  public void onConfigurationCommitted(Configuration configuration) {
    role.configured(configuration);
  }

  @Override
  public void onError(RaftException error) {
    role.faulted(String.valueOf(error.getStatus()), error);
  }

  private static Bytes toBytes(ByteBuffer data) {
    if (data.hasArray() && data.array().length == data.remaining()) {
      return Bytes.wrap(data.array());
    }
    byte[] bytes = new byte[data.remaining()];
    data.duplicate().get(bytes);
    return Bytes.wrap(bytes);
  }
}
