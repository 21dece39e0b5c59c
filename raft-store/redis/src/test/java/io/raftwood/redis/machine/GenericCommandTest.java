package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.kv.redis.ChannelSet;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.level.FeatureLevel;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.codec.InvocationCodec;
import io.raftwood.redis.codec.RedisReadCodec;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.syntax.CommandSignature;
import io.raftwood.slot.SlotRange;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Commands whose arguments are logged unchanged. */
class GenericCommandTest {
  private static final Invocation INVOCATION =
      new Invocation(
          arguments("GETBIT k 7"), 3, new SlotRange(256, 512), -2, Invocation.Mode.BRIEF);
  private static final Bytes PAYLOAD =
      Bytes.fromHex("0180010301000200fffffffffffffffe0306474554424954016b0137");

  @Test
  void theFormatIsFixed() {
    assertThat(InvocationCodec.encode(INVOCATION)).isEqualTo(PAYLOAD);
    assertThat(InvocationCodec.decode(PAYLOAD)).isEqualTo(INVOCATION);
  }

  @Test
  void aRouteFollowsTheArguments() {
    Invocation routed = INVOCATION.routed(INVOCATION.slots(), -2, new Invocation.Route(1, 1023));

    assertThat(InvocationCodec.encode(routed)).isEqualTo(PAYLOAD.concat(Bytes.fromHex("000103ff")));
    assertThat(InvocationCodec.decode(InvocationCodec.encode(routed))).isEqualTo(routed);
    assertThatThrownBy(() -> InvocationCodec.decode(PAYLOAD.concat(Bytes.fromHex("00010400"))))
        .isInstanceOf(MalformedBytesException.class);
  }

  @Test
  void aConfinedUsersDatabasesComeLast() {
    Invocation confined =
        new GenericCommand(INVOCATION, List.of(), Set.of())
            .confinedTo(DatabaseSet.of(3), ChannelSet.NONE)
            .invocation();
    Bytes payload = PAYLOAD.concat(Bytes.fromHex("00000000" + "0000" + "0008"));

    assertThat(InvocationCodec.encode(confined)).isEqualTo(payload);
    assertThat(InvocationCodec.decode(payload)).isEqualTo(confined);
  }

  @Test
  void aScriptCarriesItsUsersChannels() {
    Invocation confined =
        new GenericCommand(INVOCATION, List.of(), Set.of(CommandFlag.SCRIPT))
            .confinedTo(DatabaseSet.ALL, ChannelSet.parse("a*").orElseThrow())
            .invocation();
    Bytes payload = PAYLOAD.concat(Bytes.fromHex("00000000" + "0000" + "ffff" + "0102612a"));

    assertThat(InvocationCodec.encode(confined)).isEqualTo(payload);
    assertThat(InvocationCodec.decode(payload)).isEqualTo(confined);
  }

  @Test
  void aTruncatedPayloadIsMalformed() {
    for (int length = 0; length < PAYLOAD.length(); length++) {
      Bytes truncated = PAYLOAD.slice(0, length);
      assertThatThrownBy(() -> InvocationCodec.decode(truncated))
          .isInstanceOf(MalformedBytesException.class);
    }
  }

  @Test
  void theGateIsToldOnlyOfCommandsThatAServedGroupMayLack() {
    for (CommandSignature form : CommandTable.forms()) {
      List<Bytes> call = Stream.of((form.name() + "|a|b|c").split("\\|")).map(Bytes::utf8).toList();
      int since =
          CommandTable.findSent(call, FeatureLevel.NEWEST).map(CommandSpec::level).orElse(0);
      Bytes payload =
          InvocationCodec.encode(new Invocation(call, 0, SlotRange.ALL, 0, Invocation.Mode.NORMAL));
      assertThat(new RedisMachine().commandLevel(payload))
          .as(form.name())
          .isEqualTo(since > FeatureLevel.OLDEST_SERVED ? since : FeatureLevel.FIRST);
    }
  }

  @Test
  void aBriefReadGivesUpOnMuchWork() {
    InMemoryRedis redis = new InMemoryRedis();
    redis.call("setbit", "k", "40000000", "1");
    GenericCommand read =
        (GenericCommand) CommandTable.parse(arguments("getbit k 40000000")).orElseThrow();

    assertThat(redis.execute(read.inMode(Invocation.Mode.BRIEF), TestOptions.INLINE).join().value())
        .isEqualTo(RedisErrors.LONG);
    assertThat(redis.execute(read, TestOptions.INLINE).join().value())
        .isEqualTo(new RedisReply.Number(1));
    assertThat(RedisReadCodec.isLong(PAYLOAD)).isFalse();
    assertThat(RedisReadCodec.isLong(InvocationCodec.encode(read.invocation()))).isTrue();
  }

  private static List<Bytes> arguments(String command) {
    return Stream.of(command.split(" ")).map(Bytes::utf8).toList();
  }
}
