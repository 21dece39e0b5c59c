package io.raftwood.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordItem;
import io.raftwood.kv.redis.DatabaseItem;
import io.raftwood.kv.row.SharedMark;
import io.raftwood.level.Feature;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.Family;
import io.raftwood.raft.entry.KernelCommand;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SharedMarkTest {
  private static final Bytes NAME = Bytes.utf8("name");
  private static final RecordId KEY = RecordId.key(NAME);
  private static final Bytes ID = Bytes.wrap(new byte[RestoreCommand.ID_BYTES]);

  private final RestoredGroup group = new RestoredGroup();

  private void raise(int level) {
    group.apply(new KernelCommand.RaiseLevel(level).toCommand());
  }

  private boolean isRedisAlone() {
    return SharedMark.isRedisAlone(group.tablet);
  }

  private static RestoreCommand put(RestoreRule rule, int database, boolean redisAlone) {
    Bytes item = new DatabaseItem(database, new RecordItem(KEY, 1, 1, 0, NAME).encode()).encode();
    return new RestoreCommand.Put(ID, rule, Family.KV.id(), List.of(item), redisAlone);
  }

  @Test
  void aKeyOfHustdbMarksForGoodButATableOrARefusalDoesNot() {
    raise(FeatureLevel.NEWEST);
    group.apply(new KvCommand.Put(RecordId.field(NAME, NAME), NAME, 0, 0));
    group.apply(new KvCommand.Put(KEY, NAME, 0, 7));
    group.apply(new KvCommand.Delete(KEY, 0));
    assertThat(isRedisAlone()).isTrue();
    group.apply(new KvCommand.Put(KEY, NAME, 0, 0));
    assertThat(isRedisAlone()).isFalse();
    group.apply(new KvCommand.Delete(KEY, 0));
    group.apply(put(RestoreRule.IMPORT, 0, true));
    assertThat(isRedisAlone()).isFalse();
  }

  @Test
  void aDeleteByHustdbMarks() {
    raise(FeatureLevel.NEWEST);
    group.apply(put(RestoreRule.IMPORT, 0, true));
    group.apply(new KvCommand.Delete(KEY, 0));
    assertThat(isRedisAlone()).isFalse();
  }

  @Test
  void anUpgradeMarks() {
    raise(Feature.SHARED_MARK.level() - 1);
    assertThat(isRedisAlone()).isFalse();
    raise(FeatureLevel.NEWEST);
    assertThat(isRedisAlone()).isFalse();
  }

  @Test
  void aKeyOfTheFirstLevelMarks() {
    group.apply(new KvCommand.Put(KEY, NAME, 0, 0));
    raise(FeatureLevel.NEWEST);
    assertThat(isRedisAlone()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "IMPORT, 0, false, false", "RESTORE, 0, false, false", "OVERWRITE, 0, false, false",
    "IMPORT, 0, true, true", "RESTORE, 0, true, true", "IMPORT, 3, false, true"
  })
  void itemsOfUnknownOriginMarkInDatabase0(
      RestoreRule rule, int database, boolean ofRedis, boolean unmarked) {
    raise(FeatureLevel.NEWEST);
    group.apply(new RestoreCommand.Begin(ID));
    assertThat(group.apply(put(rule, database, ofRedis)).written()).isOne();
    assertThat(isRedisAlone()).isEqualTo(unmarked);
  }
}
