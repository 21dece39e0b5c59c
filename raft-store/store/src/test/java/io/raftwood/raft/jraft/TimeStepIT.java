package io.raftwood.raft.jraft;

import static io.raftwood.fixtures.InProcessCluster.PATIENCE;
import static io.raftwood.raft.jraft.ReplicaCalls.deadline;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.Await;
import io.raftwood.fixtures.InProcessCluster;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvCommandCodec;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvResultCodec;
import io.raftwood.kv.RecordId;
import io.raftwood.raft.Command;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.Family;
import io.raftwood.raft.QueryResult;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.apply.Position;
import io.raftwood.raft.apply.TimeRow;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Outages over real JRaft: the replicas stop, and their wall clocks are set forward. Time that
 * really passes is far less than an hour, so replicated time is compared in whole hours.
 */
class TimeStepIT {
  private static final long HOUR = Duration.ofHours(1).toMillis();
  private static final long DAY = 24 * HOUR;
  private static final int LOCK_SECONDS = 10;

  private long began = System.currentTimeMillis();
  private InProcessCluster cluster;

  @TempDir Path directory;

  @AfterEach
  void stop() {
    cluster.close();
    assertThat(cluster.faults).isEmpty();
  }

  @Test
  void timeStepsOverAnOutageBeforeTheFirstReadAndWrite() {
    start(3);
    write(put("session", 3600));
    Command retried =
        new Command(Family.KV.id(), Optional.of(Bytes.utf8("once")), put("k", 0).payload());
    assertThat(write(retried)).isEqualTo(new KvResult.Stored(1));

    CompletableFuture<Void> clocksReply = new CompletableFuture<>();
    cluster.holdWallClocks(clocksReply);
    restartWithClocks(2 * DAY, 2 * DAY, 2 * DAY);
    int leader = cluster.awaitLeader();
    List<CompletableFuture<QueryResult>> reads =
        List.of(
            ReplicaCalls.ask(cluster, leader, "session", ReadConsistency.LEASE),
            ReplicaCalls.ask(cluster, (leader + 1) % 3, "session", ReadConsistency.LINEARIZABLE));
    Deadline end = lockEnd();
    var lock = cluster.replica(leader).propose(put("lock", LOCK_SECONDS), deadline());
    clocksReply.complete(null);

    for (CompletableFuture<QueryResult> read : reads) {
      assertThat(KvResultCodec.decode(read.join().result())).isEqualTo(new KvResult.Absent());
    }
    lock.join();
    assertLockLasts(end);
    assertThat(hoursStepped()).isEqualTo(48);
    assertThat(write(retried)).as("the result is remembered").isEqualTo(new KvResult.Stored(1));
  }

  @Test
  void oneWrongClockMovesNothingAndMakesNoStepTooLong() {
    start(3);
    restartWithClocks(-DAY, 0, 0);

    restartWithClocks(9 * DAY, 0, 0);
    write(put("k", 0));
    assertThat(hoursStepped()).isZero();

    restartWithClocks(5 * HOUR, 5 * HOUR, 9 * DAY);
    write(put("k", 0));
    assertThat(hoursStepped()).as("shorter if a voter was slow to answer").isBetween(0L, 5L);
  }

  @Test
  void lagFromBeforeTheRaiseStaysUntilAnOperatorStepsIt() {
    began -= 3 * DAY;
    InProcessCluster.storeAtFirstLevel(directory, 1, began, List.of(put("day", 86_400)));
    start(1);
    Deadline end = lockEnd();
    write(put("lock", LOCK_SECONDS));
    restartWithClocks(0);
    assertLockLasts(end);
    assertThat(hours(TimeRow::lagMillis)).isEqualTo(72);

    restartWithClocks(2 * HOUR);
    write(put("k", 0));
    assertThat(hoursStepped()).isEqualTo(2);
    assertThat(hours(TimeRow::lagMillis)).isEqualTo(72);
    assertThat(found("day")).isTrue();

    assertThat(hours(leader().time().stepOverLag().join().millis())).isEqualTo(72);
    assertThat(hours(leader().time().stepOverLag().join().millis())).isZero();
    assertThat(hoursStepped()).isEqualTo(74);
    assertThat(hours(TimeRow::lagMillis)).isZero();
    assertThat(found("day")).isFalse();
  }

  @Test
  void anOutageBeyondTheLimitIsNotSteppedLaterEither() {
    start(1);
    restartWithClocks(31 * DAY);
    write(put("k", 0));
    restartWithClocks(31 * DAY);
    write(put("k", 0));
    assertThat(hoursStepped()).isZero();
    assertThat(hours(TimeRow::lagMillis)).isEqualTo(31 * 24);
  }

  /** The lock is there, unless the machine has stood still for all its life. */
  private void assertLockLasts(Deadline end) {
    leader().time().lag().join();
    assertThat(found("lock") || end.passed()).as("the lock is held").isTrue();
  }

  private static Deadline lockEnd() {
    return Deadline.after(Duration.ofSeconds(LOCK_SECONDS));
  }

  private void start(int size) {
    cluster = new InProcessCluster(directory, size, JRaftGroupIT.SETTINGS);
    Await.value(PATIENCE, cluster::describe, () -> leader().read(TimeRow::read));
  }

  private void restartWithClocks(long... ahead) {
    for (int number = 0; number < ahead.length; number++) {
      cluster.stop(number);
    }
    for (int number = 0; number < ahead.length; number++) {
      cluster.setWallClock(number, ahead[number]);
      cluster.start(number);
    }
  }

  private JRaftGroup leader() {
    return cluster.replica(cluster.awaitLeader());
  }

  private KvResult write(Command command) {
    return KvResultCodec.decode(leader().propose(command, deadline()).join().result());
  }

  private boolean found(String key) {
    QueryResult reply =
        ReplicaCalls.query(cluster, cluster.awaitLeader(), key, ReadConsistency.LEASE);
    return KvResultCodec.decode(reply.result()) instanceof KvResult.Expiring;
  }

  private long hoursStepped() {
    return hours(leader().read(Position::read).clockMillis() - began);
  }

  private long hours(ToLongFunction<TimeRow> field) {
    return hours(field.applyAsLong(leader().read(TimeRow::read).orElseThrow()));
  }

  private static long hours(long millis) {
    return Math.round((double) millis / HOUR);
  }

  private static Command put(String key, long ttlSeconds) {
    KvCommand put =
        new KvCommand.Put(RecordId.key(Bytes.utf8(key)), Bytes.utf8("v"), ttlSeconds, 0);
    return Command.of(Family.KV.id(), KvCommandCodec.encode(put));
  }
}
