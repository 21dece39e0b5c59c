package io.raftwood.kv.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.backup.Archive.Landing;
import io.raftwood.backup.ArchivePage;
import io.raftwood.backup.RestoreRule;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.fixtures.GoldenFile;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.kv.machine.RecordArchive;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.kv.redis.ListIndex;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.redis.RedisReply;
import io.raftwood.storage.StorageBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Lists in backups, exports and imports. */
class ListArchiveTest {
  private final RecordArchive archive = new RecordArchive();
  private final InMemoryRedis source = new InMemoryRedis();
  private final InMemoryRedis target = new InMemoryRedis();

  private List<Bytes> items(InMemoryRedis redis, Bytes after, int pageBytes) {
    List<Bytes> items = new ArrayList<>();
    for (Optional<Bytes> place = Optional.of(after); place.isPresent(); ) {
      ArchivePage page = archive.page(redis.tablet(), place.get(), pageBytes);
      items.addAll(page.items());
      place = page.next();
    }
    return items;
  }

  private Landing put(RestoreRule rule, Bytes item) {
    StorageBatch batch = target.tablet().newBatch();
    ApplyContext context = new ApplyContext(batch, 1000, target.clockMillis(), FeatureLevel.NEWEST);
    Landing landing = archive.put(context, rule, item);
    target.tablet().commit(batch);
    return landing;
  }

  private Landing put(RestoreRule rule, long index, String value) {
    return put(rule, item(index, value).encode());
  }

  private static ElementItem item(long index, String value) {
    return new ElementItem(
        ObjectType.LIST, Bytes.utf8("q"), 77, 79, 0, ListIndex.of(index), Bytes.utf8(value));
  }

  private String queue() {
    return ((RedisReply.Array) target.call("lrange", "q", "0", "-1"))
        .replies().stream()
            .map(reply -> ((RedisReply.Bulk) reply).value().toUtf8())
            .collect(Collectors.joining(" "));
  }

  @Test
  void whatIsRestoredIsEqualWhateverThePagesAndHoweverOften() {
    for (int i = 0; i < 200; i++) {
      List<Bytes> push =
          Stream.of(i % 3 == 0 ? "lpush" : "rpush", "q" + i % 5, "v" + i % 7)
              .map(Bytes::utf8)
              .toList();
      source.callIn(i % 2, push);
    }
    source.call("lpop", "q0", "5");
    source.call("expire", "q1", "1000");
    List<Bytes> all = items(source, Bytes.EMPTY, 1 << 20);

    assertThat(all).hasSize(195).hasSize((int) archive.count(source.tablet()));
    assertThat(items(source, Bytes.EMPTY, 1)).isEqualTo(all);
    assertThat(items(source, Bytes.EMPTY, 700)).isEqualTo(all);
    assertThat(all).allMatch(item -> put(RestoreRule.RESTORE, item) == Landing.WRITTEN);
    assertThat(all).allMatch(item -> put(RestoreRule.RESTORE, item) == Landing.KEPT);
    assertThat(items(target, Bytes.EMPTY, 1 << 20)).isEqualTo(all);
    assertThat(target.call("lrange", "q0", "0", "-1"))
        .isEqualTo(source.call("lrange", "q0", "0", "-1"));
  }

  @Test
  void aPageGoesOnInAnObjectThatHasShrunkOrHadAnotherType() {
    source.call("sadd", "q", "a", "b");
    Bytes inSet = archive.page(source.tablet(), Bytes.EMPTY, 1).next().orElseThrow();
    source.call("del", "q");
    source.call("rpush", "q", "a", "b", "c", "d");
    assertThat(items(source, inSet, 1)).isEmpty();

    Bytes inList = archive.page(source.tablet(), Bytes.EMPTY, 100).next().orElseThrow();
    source.call("lpop", "q", "3");
    assertThat(items(source, inList, 1)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"RESTORE", "IMPORT"})
  void clientsMayPushAndPopMeanwhile(RestoreRule rule) {
    put(rule, 0, "a");
    put(rule, 1, "b");
    target.call("rpop", "q");
    assertThat(put(rule, 1, "b")).isEqualTo(Landing.KEPT);
    assertThat(put(rule, 2, "c")).isEqualTo(Landing.WRITTEN);
    target.call("rpush", "q", "x", "y");
    assertThat(put(rule, 3, "d")).isEqualTo(Landing.WRITTEN);
    assertThat(queue()).isEqualTo("a c x y d");
  }

  @Test
  void aRestoreGoesOnWithAListThatWasDrained() {
    put(RestoreRule.RESTORE, 0, "a");
    target.call("lpop", "q");
    put(RestoreRule.RESTORE, 1, "b");
    put(RestoreRule.RESTORE, 2, "c");
    assertThat(queue()).isEqualTo("b c");
  }

  @ParameterizedTest
  @EnumSource(names = {"IMPORT", "OVERWRITE"})
  void anImportLeavesNoGap(RestoreRule rule) {
    target.call("set", "other", "v");
    assertThat(put(rule, 1, "b")).isEqualTo(Landing.REFUSED);
    assertThat(target.call("exists", "q")).isEqualTo(new RedisReply.Number(0));
    put(rule, 0, "a");
    assertThat(put(rule, ListIndex.MAX, "z")).isEqualTo(Landing.REFUSED);
    assertThat(queue()).isEqualTo("a");
  }

  @Test
  void aListOfClientsStaysUnlessItIsToBeOverwritten() {
    target.call("rpush", "q", "x");
    assertThat(put(RestoreRule.IMPORT, 0, "a")).isEqualTo(Landing.KEPT);
    assertThat(put(RestoreRule.IMPORT, 1, "b")).isEqualTo(Landing.KEPT);
    assertThat(queue()).isEqualTo("x");
    put(RestoreRule.OVERWRITE, 0, "a");
    put(RestoreRule.OVERWRITE, 1, "b");
    assertThat(queue()).isEqualTo("a b");
  }

  @ParameterizedTest
  @EnumSource(names = {"CONTINUE", "CONTINUE_OVERWRITE"})
  void aListIsContinuedAfterItWasDrainedOrBegunAnew(RestoreRule rule) {
    put(rule, 0, "a");
    target.call("lpop", "q");
    put(rule, 1, "b");
    assertThat(queue()).isEqualTo("b");
    target.call("del", "q");
    target.call("rpush", "q", "x");
    put(rule, 2, "c");
    assertThat(put(rule, 2, "c")).as("from another import").isEqualTo(Landing.REFUSED);
    assertThat(put(rule, 4, "e")).as("from another import").isEqualTo(Landing.REFUSED);
    assertThat(queue()).isEqualTo("x c");
  }

  @Test
  void onlyOldElementsAreOverwritten() {
    target.call("rpush", "q", "1", "2", "3", "4");
    put(RestoreRule.CONTINUE_OVERWRITE, 0, "a");
    target.call("lpop", "q", "2");
    put(RestoreRule.CONTINUE_OVERWRITE, 1, "b");
    target.call("lpush", "q", "x");
    target.call("rpush", "q", "y");
    put(RestoreRule.CONTINUE_OVERWRITE, 2, "c");
    put(RestoreRule.CONTINUE_OVERWRITE, 3, "d");
    assertThat(queue()).isEqualTo("x b c y d");
  }

  @Test
  void whatIsPushedToThePositionOfAPoppedElementIsNotOld() {
    target.call("rpush", "q", "1", "2", "3", "4");
    put(RestoreRule.CONTINUE_OVERWRITE, 0, "a");
    target.call("rpop", "q");
    target.call("lmove", "q", "q", "left", "right");
    target.call("lpop", "q");
    target.call("lpush", "q", "x");
    put(RestoreRule.CONTINUE_OVERWRITE, 1, "b");
    put(RestoreRule.CONTINUE_OVERWRITE, 2, "c");
    put(RestoreRule.CONTINUE_OVERWRITE, 3, "d");
    assertThat(queue()).isEqualTo("x b a c d");
  }

  @Test
  void aListWhoseElementsWereShiftedIsNotOverwrittenFurther() {
    target.call("rpush", "q", "1", "2", "3", "4", "5");
    put(RestoreRule.CONTINUE_OVERWRITE, 0, "a");
    target.call("lrem", "q", "1", "2");
    assertThat(put(RestoreRule.CONTINUE_OVERWRITE, 1, "b")).isEqualTo(Landing.REFUSED);
    assertThat(queue()).isEqualTo("a 3 4 5");
  }

  @Test
  void itemsKeepTheirFormatAndNeedLevelSix() {
    Bytes golden = GoldenFile.read("lists-1.hex").get("item");
    assertThat(item(2, "v1").encode()).isEqualTo(golden);
    assertThat(ElementItem.decode(golden)).isEqualTo(item(2, "v1"));
    assertThat(archive.level(golden)).isEqualTo(6);
    Bytes negative = golden.slice(0, 30).concat(Bytes.of(0xff)).concat(golden.slice(31));
    assertThatThrownBy(() -> ElementItem.decode(negative))
        .isInstanceOf(MalformedBytesException.class);
  }
}
