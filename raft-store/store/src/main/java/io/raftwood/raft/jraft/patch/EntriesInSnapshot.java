package io.raftwood.raft.jraft.patch;

import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.RaftOutter.EntryMeta;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import java.util.List;

/**
 * JRaft 1.4.1 takes entries only if it knows the one before them. A replica whose snapshot is newer
 * than its new leader's has none of those behind the leader's snapshot: it refuses them and that
 * snapshot in turn, for as long as the leader has no newer one, and the group may have no majority
 * meanwhile. Here a replica passes over what is in its own snapshot. That is committed, so the
 * leader has the same.
 */
final class EntriesInSnapshot {
  private EntriesInSnapshot() {}

  /**
   * What is left of {@code request} behind {@code snapshot}; all of it if it does not begin before.
   */
  static AppendEntriesRequest skipped(AppendEntriesRequest request, LogId snapshot) {
    long more = snapshot.getIndex() - request.getPrevLogIndex();
    if (request.getPrevLogIndex() == 0 || more <= 0) {
      return request;
    }
    List<EntryMeta> entries = request.getEntriesList();
    int known = (int) Math.min(more, entries.size());
    if (known == more && entries.get(known - 1).getTerm() != snapshot.getTerm()) {
      // A different entry: JRaft must reject it.
      return request;
    }
    AppendEntriesRequest.Builder rest =
        request.toBuilder()
            .setPrevLogIndex(snapshot.getIndex())
            .setPrevLogTerm(snapshot.getTerm())
            .clearEntries()
            .addAllEntries(entries.subList(known, entries.size()));
    if (request.hasData()) {
      long bytes = entries.subList(0, known).stream().mapToLong(EntryMeta::getDataLen).sum();
      rest.setData(request.getData().substring((int) bytes));
    }
    return rest.build();
  }
}
