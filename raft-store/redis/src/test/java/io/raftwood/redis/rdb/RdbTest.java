package io.raftwood.redis.rdb;

import static io.raftwood.redis.rdb.RestoreFuzzTarget.restore;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.Seeds;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.kv.redis.StreamId;
import io.raftwood.kv.redis.StreamPart;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.machine.CommandTable;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RdbTest {
  private final InMemoryRedis redis = new InMemoryRedis();

  @Test
  void eachEncodingIsRead() {
    for (RdbSamples.Sample sample : RdbSamples.ALL) {
      assertThat(restore(redis, RdbSamples.payload(sample.value(), sample.version())))
          .as(sample.hex())
          .isEqualTo(RedisReply.OK);
      assertThat(shown(redis.call(sample.read().split(" ")))).isEqualTo(sample.shown());
      byte[] file = RdbSamples.file(sample).unsafeArray();
      assertThat(
              IntStream.rangeClosed(0, file.length)
                  .filter(length -> RdbFuzzTarget.accepts(Arrays.copyOf(file, length))))
          .containsExactly(file.length);
    }
  }

  @Test
  void damagedInputIsRefusedOrGivesValidData() {
    Random random = new Random(Seeds.chosen());
    Set<Boolean> files = new HashSet<>();
    Set<Boolean> payloads = new HashSet<>();
    for (RdbSamples.Sample sample : RdbSamples.ALL) {
      for (int i = 0; i < 5 * sample.value().length(); i++) {
        files.add(RdbFuzzTarget.accepts(damaged(RdbSamples.file(sample), random)));
        payloads.add(RestoreFuzzTarget.accepts(damaged(RestoreFuzzTarget.seed(sample), random)));
      }
    }
    assertThat(files).hasSize(2).isEqualTo(payloads);
  }

  private static byte[] damaged(Bytes seed, Random random) {
    byte[] bytes = seed.toArray();
    do {
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(random.nextBoolean() ? 4 : 256);
    } while (random.nextBoolean());
    return bytes;
  }

  @Test
  void anImportedFieldExpiryIsCappedAtWhatRedisLoads() {
    RdbElement field = new RdbElement(Bytes.utf8("f"), Bytes.EMPTY, Long.MAX_VALUE);
    Bytes dump = DumpPayload.ofObject(ObjectType.HASH, sink -> sink.accept(field));
    assertThat(dump.slice(1, 9)).isEqualTo(Bytes.fromHex("ffffffffffff0000"));
  }

  @Test
  void aRefusedValueLeavesTheOldOne() {
    redis.call("SET", "k", "old");
    for (String hex :
        List.of(
            "020201610161",
            "0200",
            "00016100",
            "05010161000000000000f87f",
            "00807fffffff",
            "01817fffffffffffffff")) {
      assertThat(restore(redis, RdbSamples.payload(Bytes.fromHex(hex), 10)))
          .as(hex)
          .isEqualTo(RestoredValue.BAD_FORMAT);
    }
    Bytes bomb = Bytes.fromHex("00c380001000008005000000").concat(Bytes.wrap(new byte[1 << 20]));
    assertThat(restore(redis, RdbSamples.payload(bomb, 10))).isEqualTo(RestoredValue.TOO_LARGE);
    assertThat(shown(redis.call("GET", "k"))).isEqualTo("old");
  }

  /** Scripts can store the one, and the log has the other. */
  @Test
  void payloadAndRestoredValueKeepTheirFormats() {
    redis.call("HSET", "k", "b", "1", "a", "");
    Bytes payload = RdbSamples.payload(Bytes.fromHex("040201620131016100"), 10);
    assertThat(redis.call("DUMP", "k")).isEqualTo(new RedisReply.Bulk(payload));
    assertThat(DumpPayload.decode(payload, bytes -> {}).toHex()).isEqualTo("01000162013100016100");
  }

  @Test
  void aStreamBeyondTheMemoryOfSpoolsIsReadInItsOrder(@TempDir Path directory) {
    Bytes group = Bytes.of('g');
    List<StreamPart> parts =
        new ArrayList<>(
            List.of(
                StreamPart.Counters.NONE,
                new StreamPart.Group(group, StreamId.MAX, StreamPart.UNKNOWN)));
    IntStream.range(0, 3).forEach(i -> parts.add(new StreamPart.Consumer(group, Bytes.of(i), i)));
    IntStream.range(1, 45_000)
        .forEach(i ->
            parts.add(new StreamPart.Pending(group, new StreamId(i, 0), Bytes.of(i % 3), i, i)));
    RdbKey key = new RdbKey(0, Bytes.of('k'), Optional.of(ObjectType.STREAM), 0);
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (RdbWriter writer = new RdbWriter(file, RdbVersion.COMMON, directory)) {
      parts.forEach(part ->
          writer.add(new RdbElement(part.place().encode(), part.value()).toItem(key).encode(), 0));
      writer.finish(false);
    }

    List<StreamPart> read = new ArrayList<>();
    try (RdbReader reader =
        new RdbReader(new ByteArrayInputStream(file.toByteArray()), directory)) {
      assertThat(reader.next()).contains(key);
      reader.readValue(element -> read.add(StreamPart.decode(element.name(), element.value())));
      assertThat(reader.next()).isEmpty();
    }
    assertThat(read).isEqualTo(parts);
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void aPendingEntryHasExactlyOneConsumer() {
    String first = "00".repeat(15) + "01";
    String second = "00".repeat(15) + "02";
    String time = "00".repeat(8);
    String group = "0f 00 00 0002 01 0167 0002 02" + first + time + "01" + second + time + "01";
    for (String id : List.of(first, second)) {
      String hex = group + "02 0161" + time + "01" + first + "0162" + time + "01" + id;
      Bytes file = RdbSamples.file(new RdbSamples.Sample(9, hex, "", ""));
      assertThat(RdbFuzzTarget.accepts(file.unsafeArray())).isEqualTo(id.equals(second));
    }
  }

  @Test
  void dumpPaysForItsChecksumAndForTheFieldsOfAStream() {
    redis.call("SET", "string", "v".repeat(900_000));
    redis.call(("XADD stream *" + " a b".repeat(StreamPart.FIELDS_MAX)).split(" "));
    for (String key : List.of("string", "stream")) {
      List<Bytes> request = List.of(Bytes.utf8("dump"), Bytes.utf8(key));
      GenericCommand dump = (GenericCommand) CommandTable.parse("dump", request, 0).orElseThrow();
      assertThat(
              redis.execute(dump.inMode(Invocation.Mode.BRIEF), TestOptions.INLINE).join().value())
          .isEqualTo(RedisErrors.LONG);
      assertThat(redis.call(request)).isInstanceOf(RedisReply.Bulk.class);
    }
  }

  private static String shown(RedisReply reply) {
    if (reply instanceof RedisReply.Shaped shaped) {
      return shown(new RedisReply.Array(shaped.replies()));
    }
    if (reply instanceof RedisReply.Array array) {
      return array.replies().stream().map(RdbTest::shown).collect(Collectors.joining(" "));
    }
    return reply instanceof RedisReply.Bulk bulk
        ? bulk.value().toUtf8()
        : Long.toString(((RedisReply.Number) reply).number());
  }
}
