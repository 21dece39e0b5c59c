package io.raftwood.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.backup.RestoreResult.Status;
import io.raftwood.bytes.Bytes;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordItem;
import io.raftwood.kv.redis.DatabaseItem;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.kv.redis.ListIndex;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.kv.redis.StreamPart;
import io.raftwood.level.Feature;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.storage.StorageBatch;
import java.util.List;
import org.junit.jupiter.api.Test;

class WholeKeyImportTest {
  private static final Bytes NAME = Bytes.utf8("k");
  private static final Bytes STRING = new RecordItem(RecordId.key(NAME), 5, 0, 0, NAME).encode();

  private final RestoreMachine machine = new RestoreMachine(List.of(RestoredGroup.ARCHIVE));
  private final RestoredGroup group = new RestoredGroup();
  private int level = Feature.WHOLE_KEY_IMPORTS.level();
  private long revision;

  private static Bytes command(RestoreRule rule, Bytes... items) {
    return new RestoreCommand.Put(
            Bytes.wrap(new byte[RestoreCommand.ID_BYTES]), rule, 1, List.of(items))
        .encode();
  }

  private RestoreResult put(RestoreRule rule, Bytes... items) {
    StorageBatch batch = group.tablet.newBatch();
    Bytes result =
        machine.apply(
            new ApplyContext(batch, ++revision, group.clockMillis, level), command(rule, items));
    group.tablet.commit(batch);
    return RestoreResult.decode(result);
  }

  private static Bytes field(String name, long expiry) {
    return new ElementItem(ObjectType.HASH, NAME, 0, 0, 0, Bytes.utf8(name), NAME, expiry).encode();
  }

  private static Bytes element(ObjectType type, Bytes element, Bytes value) {
    return new ElementItem(type, NAME, 0, 0, 0, element, value).encode();
  }

  private List<String> fields() {
    return group.items(1 << 20).stream()
        .map(item -> ElementItem.decode(item).element().toUtf8())
        .toList();
  }

  @Test
  void anObjectCountsOnceAndIsNeverMerged() {
    assertThat(put(RestoreRule.KEEP, field("a", 0), field("b", 0)).written()).isEqualTo(1);
    assertThat(put(RestoreRule.KEEP, field("c", 0), field("d", 0), STRING).kept()).isEqualTo(2);
    assertThat(fields()).containsExactly("a", "b");
    assertThat(put(RestoreRule.REPLACE, field("expired", 1), field("c", 0), field("a", 0)))
        .isEqualTo(new RestoreResult(Status.DONE, 1, 0, 0, 0, 1));
    assertThat(fields()).containsExactly("c", "a");
    assertThat(put(RestoreRule.KEEP, field("d", 0), new DatabaseItem(1, field("d", 0)).encode()))
        .isEqualTo(new RestoreResult(Status.DONE, 1, 1, 0, 0, 0));
  }

  @Test
  void whatCannotBeStoredWholeReplacesNothing() {
    put(RestoreRule.KEEP, field("a", 0));
    Bytes first = element(ObjectType.LIST, ListIndex.of(0), NAME);
    Bytes third = element(ObjectType.LIST, ListIndex.of(2), NAME);
    StreamPart orphan = new StreamPart.Consumer(NAME, NAME, 1);
    assertThat(put(RestoreRule.REPLACE, field("b", 1)).expired()).isEqualTo(1);
    assertThat(put(RestoreRule.REPLACE, first, third).refused()).isEqualTo(1);
    assertThat(put(RestoreRule.REPLACE, first, field("b", 0)).refused()).isEqualTo(1);
    assertThat(
            put(
                    RestoreRule.REPLACE,
                    element(ObjectType.STREAM, orphan.place().encode(), orphan.value()))
                .refused())
        .isEqualTo(1);
    assertThat(fields()).containsExactly("a");
  }

  @Test
  void earlierLevelsHaveNoCount() {
    level--;
    assertThat(put(RestoreRule.OVERWRITE, STRING, STRING))
        .isEqualTo(new RestoreResult(Status.DONE, 2, 0, 0, 0, 0));
    level++;
    assertThat(put(RestoreRule.OVERWRITE, STRING).replaced()).isEqualTo(1);
  }
}
