package io.raftwood.redis.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryKvGroups;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.raft.Command;
import io.raftwood.raft.DiskSpace;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.Query;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.apply.DiskSpaceGate;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.machine.CommandTable;
import io.raftwood.redis.machine.RedisMachine;
import io.raftwood.slot.RoutingKey;
import io.raftwood.slot.Slot;
import io.raftwood.slot.SlotRule;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Scripts in a cluster of two data groups, whose disks may be full. */
class ScriptRoutingTest {
  /** With the slots 97 and 832. */
  private static final String LOW = "a";

  private static final String HIGH = "zz";
  private static final RedisReply ONE = new RedisReply.Number(1);

  private final List<InMemoryRedis> groups = List.of(new InMemoryRedis(), new InMemoryRedis());
  private final RedisStore store =
      new ReplicatedRedisStore(
          new Client(), new InMemoryKvGroups(2, List.of("n1")), database -> false);
  private DiskSpace space = DiskSpace.AMPLE;

  @Test
  void aKeyOfAnotherGroupUndoesTheScript() {
    String script = "redis.call('incr',KEYS[1]) redis.pcall(ARGV[1],ARGV[2],1) return 1";

    assertThat(code(call("eval", script, "2", LOW, HIGH))).isEqualTo("CROSSSLOT");
    assertThat(code(call("eval", script, "1", LOW, "set", HIGH))).isEqualTo("CROSSSLOT");
    assertThat(code(call("eval", script, "1", HIGH, "getbit", LOW))).isEqualTo("CROSSSLOT");
    assertThat(call("get", LOW)).isEqualTo(RedisReply.NIL);
    assertThat(call("get", HIGH)).isEqualTo(RedisReply.NIL);
    assertThat(call("eval", script, "2", HIGH, "", "set", "zy")).isEqualTo(ONE);
    assertThat(call("exists", "zy")).isEqualTo(ONE);
  }

  @Test
  void aScriptExistsWhenEveryGroupHasIt() {
    String sha = "e0e1f9fabfc9d4800c877a703b823ac0578ff8db";
    call("eval", "return 1", "1", HIGH);
    assertThat(call("evalsha", sha, "1", HIGH)).isEqualTo(ONE);
    assertThat(call("evalsha", sha, "1", LOW)).isEqualTo(RedisErrors.NO_SCRIPT);
    assertThat(call("script", "exists", sha))
        .isEqualTo(new RedisReply.Array(List.of(new RedisReply.Number(0))));

    assertThat(call("script", "load", "return 1")).isEqualTo(new RedisReply.Bulk(Bytes.utf8(sha)));
    assertThat(call("script", "exists", sha)).isEqualTo(new RedisReply.Array(List.of(ONE)));
    assertThat(code(execute(new RedisTransaction(Map.of(), List.of(parse("script", "flush"))))))
        .isEqualTo("CROSSSLOT");

    call("script", "flush");
    assertThat(call("evalsha", sha, "1", HIGH)).isEqualTo(RedisErrors.NO_SCRIPT);
  }

  @Test
  void onFullDisksAScriptMayOnlyRemove() {
    call("set", LOW, "v");
    space = DiskSpace.FULL;

    assertThat(code(call("eval", "redis.call('del','a') redis.pcall('set','b',1)", "0")))
        .isEqualTo("OOM");
    assertThat(call("script", "load", "return 1")).isInstanceOf(RedisReply.Bulk.class);
    assertThat(call("eval", "return redis.call('get','a') and redis.call('del','a')", "0"))
        .isEqualTo(ONE);
  }

  private RedisReply call(String... arguments) {
    return execute(parse(arguments));
  }

  private RedisReply execute(RedisCommand command) {
    return store.execute(command, TestOptions.INLINE).join().value();
  }

  private static RedisCommand parse(String... arguments) {
    return CommandTable.parse(Stream.of(arguments).map(Bytes::utf8).toList()).orElseThrow();
  }

  private static String code(RedisReply reply) {
    return ((RedisReply.Error) reply).code();
  }

  private final class Client implements GroupClient {
    private final DiskSpaceGate gate =
        new DiskSpaceGate("data", List.of(new RedisMachine()), () -> space);

    @Override
    public CompletableFuture<Replicated<Bytes>> write(
        RoutingKey key, int family, Bytes command, RequestOptions options) {
      return gate.refusal(Command.of(family, command))
          .map(CompletableFuture::<Replicated<Bytes>>failedFuture)
          .orElseGet(() -> owner(key).write(key, family, command, options));
    }

    @Override
    public CompletableFuture<Replicated<Bytes>> read(
        RoutingKey key, Query query, RequestOptions options) {
      return owner(key).read(key, query, options);
    }

    private InMemoryRedis owner(RoutingKey key) {
      return groups.get(2 * key.placement(SlotRule.WHOLE_NAME) / Slot.COUNT);
    }
  }
}
