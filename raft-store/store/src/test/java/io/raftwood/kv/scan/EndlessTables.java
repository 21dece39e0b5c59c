package io.raftwood.kv.scan;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvResult.TableStats;
import io.raftwood.kv.KvStats;
import io.raftwood.kv.RecordKind;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.slot.SlotRange;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** One group that always has another page of tables. */
final class EndlessTables implements KvGroups {
  private long at;

  @Override
  public List<Group> groups() {
    return List.of(new Group("data-0", SlotRange.ALL, nodes()));
  }

  @Override
  public List<String> nodes() {
    return List.of("n1");
  }

  @Override
  public CompletableFuture<Replicated<KvResult>> query(
      String group, KvQuery query, RequestOptions options) {
    throw new AssertionError("not asked of a leader");
  }

  @Override
  public CompletableFuture<Replicated<KvResult>> queryReplica(
      String node, String group, KvQuery query, RequestOptions options) {
    List<TableStats> page = new ArrayList<>();
    for (int size = ((KvQuery.CountTables) query).size(); size > 0; size--) {
      Bytes table = Bytes.utf8(String.format("%09d", at++));
      page.add(new TableStats(RecordKind.SET_MEMBER, table, new KvStats(1, 0, 0)));
    }
    return CompletableFuture.completedFuture(
        new Replicated<>(new KvResult.Tables(page, false), 1, false));
  }
}
