package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.backup.RestoreRule;
import io.raftwood.bytes.Bytes;
import io.raftwood.change.Event;
import io.raftwood.change.KeyEvent;
import io.raftwood.change.PendingChanges;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.machine.RecordArchive;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.redis.RedisReply;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Events that a comparison with Redis does not show. */
class KeyEventsTest {
  private final InMemoryRedis redis = new InMemoryRedis();
  private final List<Event> heard = new ArrayList<>();

  @BeforeEach
  void listen() {
    redis.onEvents(heard::addAll);
  }

  @Test
  void expiryIsReportedOnceWithoutARead() {
    call(0, "set text v px 10");
    call(3, "hset fields f v");
    call(3, "pexpire fields 10");
    assertThat(events())
        .containsExactly(
            "0 set string text",
            "0 expire string text",
            "3 hset hash fields",
            "3 expire hash fields");
    redis.pass(10);
    redis.apply(new KvCommand.PurgeExpired(100));
    redis.apply(new KvCommand.PurgeExpired(100));
    // The revision decides which database has the first turn.
    assertThat(events()).containsExactly("3 expired hash fields", "0 expired string text");
  }

  @Test
  void aWriteThatComesBeforeThePurgeReportsTheExpiryFirst() {
    for (String key : List.of("a", "b")) {
      call(0, "psetex text-" + key + " 10 v");
      call(0, "sadd set-" + key + " m");
      call(0, "pexpire set-" + key + " 10");
    }
    redis.pass(10);
    events();
    Stream.of("incr text-a", "sadd text-b m", "sadd set-a m", "set set-b v")
        .forEach(words -> call(0, words));
    redis.apply(new KvCommand.PurgeExpired(100));
    assertThat(events())
        .containsExactly(
            "0 expired string text-a",
            "0 incrby string text-a",
            "0 expired string text-b",
            "0 sadd set text-b",
            "0 expired set set-a",
            "0 sadd set set-a",
            "0 expired set set-b",
            "0 set string set-b");
  }

  @Test
  void keysThatHttpWritesGiveSetAndDelAndItsTablesNothing() {
    RecordId key = RecordId.key(Bytes.utf8("k"));
    redis.apply(new KvCommand.Put(key, Bytes.of(1), 0, 0));
    redis.apply(new KvCommand.Put(key, Bytes.of(1), 0, 7));
    redis.apply(
        new KvCommand.Put(RecordId.field(Bytes.utf8("t"), Bytes.utf8("f")), Bytes.of(1), 0, 0));
    redis.apply(new KvCommand.Delete(key, 0));
    redis.apply(new KvCommand.Delete(key, 0));
    assertThat(events()).containsExactly("0 set string k", "0 del string k");
  }

  @Test
  void aFlushHasAnEventOfItsOwn() {
    call(0, "set text v");
    call(2, "zadd scores 1 m");
    events();
    call(0, "flushall");
    assertThat(events()).containsExactly("0 flushed string text", "2 flushed zset scores");
  }

  @Test
  void anAbortedScriptReportsNothingAndAFailedOneWhatItHasDone() {
    String writes = "redis.call('select', 1) redis.call('sadd', 's', 'm') ";
    assertThat(redis.call("eval", writes + "while true do end", "0"))
        .isInstanceOf(RedisReply.Error.class);
    assertThat(events()).isEmpty();
    assertThat(redis.call("eval", writes + "error('no')", "0"))
        .isInstanceOf(RedisReply.Error.class);
    assertThat(events()).containsExactly("1 sadd set s");
  }

  @Test
  void aRestoreReportsAnObjectOnceForAllItsElements() {
    PendingChanges reported = new PendingChanges();
    ApplyContext context =
        new ApplyContext(redis.tablet().newBatch(), 1, 0, FeatureLevel.RELEASE_1_0, reported);
    for (String name : List.of("a1", "a2", "b1")) {
      Bytes both = Bytes.utf8(name);
      ElementItem item =
          new ElementItem(ObjectType.SET, both.slice(0, 1), 1, 1, 0, both.slice(1), Bytes.EMPTY);
      new RecordArchive().put(context, RestoreRule.RESTORE, item.encode());
    }
    assertThat(shown(reported.events())).containsExactly("0 restore set a", "0 restore set b");
  }

  private void call(int database, String words) {
    assertThat(redis.callIn(database, Stream.of(words.split(" ")).map(Bytes::utf8).toList()))
        .isNotInstanceOf(RedisReply.Error.class);
  }

  private List<String> events() {
    List<String> events = shown(heard);
    heard.clear();
    return events;
  }

  private static List<String> shown(List<Event> events) {
    return events.stream()
        .map(KeyEvent.class::cast)
        .map(event ->
            "%d %s %s %s"
                .formatted(
                    event.database(),
                    event.name().text(),
                    ObjectType.of(event.type()).map(ObjectType::token).orElse("string"),
                    event.key().toUtf8()))
        .toList();
  }
}
