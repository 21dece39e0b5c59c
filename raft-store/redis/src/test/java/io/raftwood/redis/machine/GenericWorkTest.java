package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.GoldenFile;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.kv.KvLimits;
import io.raftwood.level.Feature;
import io.raftwood.raft.WorkAccount;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.MeteredBatch;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.codec.InvocationCodec;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What generic commands store and what they cost. Scripts call them at apply, so a change of either
 * needs a feature level.
 */
class GenericWorkTest {
  private static final GoldenFile GOLDEN = GoldenFile.read("generic-1.hex");

  private static final String WORK =
      """
      2950 setbit bits 9 1
      279 getbit bits 9
      2457 bitfield bits set u8 16 200 overflow sat incrby i5 #6 100
      794 bitfield_ro bits get i64 3
      2669 bitop xor mixed a b bits
      294 bitcount mixed
      290 bitpos mixed 1 2 -1
      35910 pfadd one a b c
      35846 pfadd two c d
      33577 pfcount one two
      36527 pfmerge union one two
      8956 geoadd places 13.4 52.5 berlin 2.35 48.86 paris 180 -17 taveuni
      4019 geopos places paris absent
      2163 geohash places paris
      2428 geodist places berlin paris km
      13722 geosearch places fromlonlat 10 50 bybox 2000 800 km desc withdist withcoord
      9423 geosearchstore near places frommember paris byradius 900 km storedist
      9542 georadius places -179.9 -17 20 mi store far
      5195 sort set by w* get # get h*->f limit 0 2
      1514 sort_ro set alpha desc
      931 lcs a b idx
      """;

  /** Each stores something that could depend on the JVM: digits, an order, or chance. */
  private static final String SCRIPTS =
      """
      12517 redis.call('set', 'digits', tostring(1766792345.123) .. 2e23 .. 10 ^ -5 .. math.exp(1))
      14328 redis.call('zadd', 'scores', 2e23, 'a', 2 ^ 53 + 2, 'b', math.sin(1e22), 'c')
      27899 redis.call('set', 'format', string.format('%d %.20g %5.2e', 1766792345123, 0.1, 1e-310))
      16362 for k, v in pairs({[{}] = 1, z = 2, [0.5] = 3, a = 4}) do redis.call('append', 'o', v) end
      9163 redis.call('set', 'address', tostring({}) .. tostring(function() end))
      10817 redis.call('hset', 'chance', 'number', math.random(), 'time', redis.call('time')[1])
      13762 redis.call('sadd', 's', 'a', 'b', 'c', 'd', 'e') redis.call('spop', 's', 2)
      12991 redis.call('set', 'json', cjson.encode(cjson.decode('{"z":[1e15,0.1],"a":{"b":null}}')))
      10047 redis.call('set', 'packed', cmsgpack.pack({z = 0.1, a = -1}) .. struct.pack('>d', 1 / 3))
      9995 local t = {'b', 'A', 'a'} table.sort(t) redis.call('set', 'sorted', table.concat(t):upper())
      """;

  private final InMemoryRedis redis = new InMemoryRedis(Feature.GENERIC_COMMANDS.level());

  private RedisReply call(String call) {
    return redis.call(call.split(" "));
  }

  /** What {@code call} would be charged; it changes nothing. */
  private long work(String call) {
    return work(redis.tablet().newBatch(), call.split(" "));
  }

  /** Applies a call to {@code rows}, always with the same seed. */
  private long work(StorageBatch rows, String... arguments) {
    GenericCommand command =
        (GenericCommand)
            CommandTable.parse(Stream.of(arguments).map(Bytes::utf8).toList()).orElseThrow();
    WorkAccount account = WorkAccount.of(WorkAccount.COMMAND_MAX);
    MeteredBatch batch = MeteredBatch.ofCommand(rows, account);
    ApplyContext context =
        new ApplyContext(batch, 1, redis.clockMillis(), Feature.GENERIC_COMMANDS.level());
    new RedisMachine()
        .applyWithin(context, InvocationCodec.encode(command.invocation()), () -> context);
    return account.spent();
  }

  private Bytes value(String key) {
    return ((RedisReply.Bulk) redis.call("get", key)).value();
  }

  private Bytes rowsDigest() throws NoSuchAlgorithmException {
    MessageDigest digest = MessageDigest.getInstance("SHA-256");
    try (StorageCursor rows = redis.tablet().scan(new KeyRange(Bytes.of(1), Optional.empty()))) {
      while (rows.next()) {
        digest.update(rows.key().concat(rows.value()).unsafeArray());
      }
    }
    return Bytes.wrap(digest.digest());
  }

  @Test
  void rowsAndWorkAreFixed() throws NoSuchAlgorithmException {
    List.of("mset a raftwood b driftwood w1 30 w2 20 w3 10", "sadd set 1 2 3", "hset h2 f v")
        .forEach(this::call);
    StringBuilder work = new StringBuilder();
    for (String call : WORK.lines().map(line -> line.split(" ", 2)[1]).toList()) {
      work.append(work(call)).append(' ').append(call).append('\n');
      assertThat(call(call)).as(call).isNotInstanceOf(RedisReply.Error.class);
    }
    assertThat(work).hasToString(WORK);
    assertThat(value("bits")).isEqualTo(GOLDEN.get("bits"));
    assertThat(value("union")).isEqualTo(GOLDEN.get("sparse"));
    assertThat(rowsDigest().toHex()).isEqualTo(GOLDEN.get("rows").toHex());
  }

  @Test
  void rowsAndWorkOfScriptsAreFixed() throws NoSuchAlgorithmException {
    StringBuilder work = new StringBuilder();
    for (String script : SCRIPTS.lines().map(line -> line.split(" ", 2)[1]).toList()) {
      StorageBatch rows = redis.tablet().newBatch();
      work.append(work(rows, "eval", script, "0")).append(' ').append(script).append('\n');
      redis.tablet().commit(rows);
    }
    assertThat(call("exists digits scores format o address chance s json packed sorted"))
        .isEqualTo(new RedisReply.Number(10));
    assertThat(work).hasToString(SCRIPTS);
    assertThat(rowsDigest().toHex()).isEqualTo(GOLDEN.get("script-rows").toHex());
  }

  @Test
  void sortPaysForEachCopyOfAMember() {
    redis.call("sadd", "set", "m".repeat(100_000));
    assertThat(work("sort set alpha get # get #") - work("sort set alpha get #"))
        .isGreaterThanOrEqualTo(100_000);
  }

  @Test
  void sortPaysForAFieldAndSkipsOneThatCannotExist() {
    call("sadd set 1");
    call("hset h1 f v");
    String longest = "sort set get h*->" + "f".repeat(KvLimits.ELEMENT_BYTES_MAX);
    assertThat(work(longest)).isGreaterThan(KvLimits.ELEMENT_BYTES_MAX);
    assertThat(work(longest + "f")).isEqualTo(work("sort set get constant"));
    assertThat(call(longest + "f")).isEqualTo(new RedisReply.Array(List.of(RedisReply.NIL)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"1e999", "1e-310", "1e-999"})
  void sortRejectsANumberOutOfRangeAndOnlyThat(String number) {
    call("sadd set 1 " + number);
    assertThat(call("sort set"))
        .isEqualTo(RedisReply.Error.of("One or more scores can't be converted into double"));
    call("srem set " + number);
    assertThat(call("sort set"))
        .isEqualTo(new RedisReply.Array(List.of(new RedisReply.Bulk(Bytes.utf8("1")))));
  }

  @Test
  void lcsRejectsStringsBeyondItsBoundBeforeItWorks() {
    call("setrange a 16382 x");
    call("setrange b 8191 x");
    assertThat(((RedisReply.Error) call("lcs a b len")).message())
        .startsWith("Insufficient memory");
    assertThat(work("lcs a b len")).isLessThan(100_000);
  }
}
