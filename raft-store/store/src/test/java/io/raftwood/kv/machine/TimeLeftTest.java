package io.raftwood.kv.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryTablet;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvCommandCodec;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvQueryCodec;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvResultCodec;
import io.raftwood.kv.RecordId;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.storage.StorageBatch;
import org.junit.jupiter.api.Test;

/** Reads tell how long a record still lives, from the feature level on at which all read that. */
class TimeLeftTest {
  private static final long CLOCK = 1_700_000_000_000L;
  private static final Bytes VALUE = Bytes.utf8("v");
  private static final RecordId EXPIRING = RecordId.key(Bytes.utf8("expiring"));
  private static final RecordId LASTING = RecordId.key(Bytes.utf8("lasting"));

  private final InMemoryTablet tablet = new InMemoryTablet("g");
  private final KvMachine machine = new KvMachine();

  @Test
  void readsTellTheTimeLeft() {
    put(EXPIRING, 10);
    put(LASTING, 0);
    KvResult found = new KvResult.Found(1, 1, VALUE);
    KvResult exists = new KvResult.Exists(1, 1);
    assertThat(ask(new KvQuery.Get(EXPIRING), 2)).isEqualTo(new KvResult.Expiring(9_500, found));
    assertThat(ask(new KvQuery.Exist(EXPIRING), 2)).isEqualTo(new KvResult.Expiring(9_500, exists));
    assertThat(ask(new KvQuery.Get(LASTING), 2)).isEqualTo(found);
    assertThat(ask(new KvQuery.Get(EXPIRING), FeatureLevel.FIRST)).isEqualTo(found);
    assertThat(ask(new KvQuery.Exist(EXPIRING), FeatureLevel.FIRST)).isEqualTo(exists);
  }

  /** Two replicas are asked at different moments, and what they say is compared. */
  @Test
  void comparisonsDoNotTellIt() {
    put(EXPIRING, 10);
    KvResult.Observed observed = (KvResult.Observed) ask(new KvQuery.Observe(EXPIRING), 2);
    assertThat(observed.record()).isEqualTo(new KvResult.Found(1, 1, VALUE));
  }

  private void put(RecordId id, long ttl) {
    StorageBatch batch = tablet.newBatch();
    KvCommand command = new KvCommand.Put(id, VALUE, ttl, 0);
    machine.apply(new ApplyContext(batch, 1, CLOCK), KvCommandCodec.encode(command));
    machine.raised(new ApplyContext(batch, 1, CLOCK, 2), FeatureLevel.FIRST);
    tablet.commit(batch);
  }

  private KvResult ask(KvQuery query, int level) {
    QueryContext context = new QueryContext(tablet, CLOCK + 500, level);
    return KvResultCodec.decode(machine.query(context, KvQueryCodec.encode(query)));
  }
}
