package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.apply.CommandKinds;
import io.raftwood.raft.entry.EntryCodec;
import io.raftwood.raft.transaction.Transaction;
import io.raftwood.raft.transaction.TransactionCodec;
import io.raftwood.redis.InternalCommand;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.ReceiptOwner;
import io.raftwood.redis.codec.InvocationCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which Redis commands the leader expects to take equally long. */
class RedisKindsTest {
  private final InMemoryRedis redis = new InMemoryRedis();
  private final CommandKinds kinds = new CommandKinds(List.of(new RedisMachine()));

  @Test
  void keysAndValuesDoNotCount() {
    assertThat(kind(1, "set a 1")).isEqualTo(kind(1, "set other value"));
    assertThat(kind(0, "rpush a 1")).isEqualTo(kind(0, "RPUSH b 2"));
    assertThat(kind(0, "eval return(1) 1 a")).isEqualTo(kind(0, "eval return(1) 1 b"));
  }

  @Test
  void commandScriptDatabaseAndSizeDo() {
    List<String> calls =
        List.of(
            "set a 1",
            "mset a 1",
            "mset" + " key value".repeat(20),
            "sunionstore s t",
            "rpush l 1",
            "lrem l 0 1",
            "xgroup create x g 0",
            "xgroup destroy x g",
            "eval return(1) 0",
            "eval return(2) 0");

    assertThat(
            calls.stream().flatMap(call -> Stream.of(kind(0, call), kind(1, call), kind(2, call))))
        .doesNotHaveDuplicates();
  }

  @Test
  void takesAreOrderedWhateverTheyCarry() {
    ReceiptOwner owner = new ReceiptOwner("n1", 1);
    var take = new InternalCommand.Take(owner, 1, true, List.of(Bytes.utf8("blpop")));
    var both =
        new InternalCommand.TakeAndSettle(take, 0, new InternalCommand.Settle(owner, 1, List.of()));

    assertThat(kind(InternalCommand.TAKE.with(take, 0))).isEqualTo(Command.ORDERED_KIND);
    assertThat(kind(InternalCommand.TAKE_AND_SETTLE.with(both, 1))).isEqualTo(Command.ORDERED_KIND);
  }

  private long kind(Invocation call) {
    var step = new Transaction.Step(true, Family.REDIS.id(), InvocationCodec.encode(call));
    Bytes payload = TransactionCodec.encode(Transaction.large(List.of(), List.of(step)));
    return kinds.of(Command.of(Family.TRANSACTION.id(), payload));
  }

  private long kind(int database, String call) {
    List<Bytes> entries = new ArrayList<>();
    redis.onEntry(entries::add);
    redis.callIn(database, Stream.of(call.split(" ")).map(Bytes::utf8).toList());
    return kinds.of(EntryCodec.decode(entries.get(0)).commands().get(0));
  }
}
