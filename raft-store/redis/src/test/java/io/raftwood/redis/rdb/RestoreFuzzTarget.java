package io.raftwood.redis.rdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import java.io.IOException;
import java.util.List;

/**
 * Takes bytes as a version and a value, and restores them with the right checksum. What is accepted
 * must have a {@code DUMP} that restores to the same.
 */
public final class RestoreFuzzTarget {
  private RestoreFuzzTarget() {}

  /** Writes the seed corpus into the directory {@code args[0]}. */
  public static void main(String[] args) throws IOException {
    RdbFuzzTarget.writeCorpus(args[0], RestoreFuzzTarget::seed);
  }

  static Bytes seed(RdbSamples.Sample sample) {
    return Bytes.of(sample.version()).concat(sample.value());
  }

  public static void fuzzerTestOneInput(byte[] input) {
    if (input.length > 0) {
      accepts(input);
    }
  }

  static boolean accepts(byte[] input) {
    Bytes payload = RdbSamples.payload(Bytes.wrap(input).slice(1), input[0] & 0xff);
    try {
      DumpPayload.decode(payload, bytes -> {});
    } catch (RedisSyntaxException e) {
      // Most inputs end here, and need no store.
      return false;
    }
    InMemoryRedis redis = new InMemoryRedis();
    boolean accepted = restore(redis, payload).equals(RedisReply.OK);
    if (redis.call("DUMP", "k") instanceof RedisReply.Bulk dump) {
      assertThat(accepted).isTrue();
      assertThat(restore(redis, dump.value())).isEqualTo(RedisReply.OK);
      assertThat(redis.call("DUMP", "k")).isEqualTo(dump);
    }
    return accepted;
  }

  /** Replaces the key {@code k}, decoding the payload as a node does. */
  static RedisReply restore(InMemoryRedis redis, Bytes payload) {
    try {
      Bytes value = DumpPayload.decode(payload, bytes -> {});
      return redis.call(
          List.of(
              Bytes.utf8("RESTORE"), Bytes.of('k'), Bytes.of('0'), value, Bytes.utf8("REPLACE")));
    } catch (RedisSyntaxException e) {
      return e.reply();
    }
  }
}
