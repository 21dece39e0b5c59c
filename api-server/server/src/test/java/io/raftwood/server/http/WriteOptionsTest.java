package io.raftwood.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.server.client.settings.HustdbDialect;
import io.raftwood.server.http.RawClient.Response;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What writes of records take beyond hustdb's parameters. */
class WriteOptionsTest {
  private static final long NINETY_DAYS = 7_776_000;

  private TestServer server;

  @BeforeEach
  void start() throws IOException {
    server = new TestServer(TestServer.settings());
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @ParameterizedTest
  @CsvSource({"put,get", "hset,hget", "hincrby,hget", "sadd,sismember", "zadd,zscore"})
  void anExpiryHasAnyLengthAndCanBeKept(String write, String read) throws IOException {
    assertThat(ttlAfter(write, "keep-ttl=true", read)).isEmpty();
    assertThat(ttlAfter(write, "expires-in=" + NINETY_DAYS, read)).isEqualTo("" + NINETY_DAYS);
    server.store.passTime(5000);
    assertThat(ttlAfter(write, "keep-ttl=true&ttl=x", read)).isEqualTo("" + (NINETY_DAYS - 5));
    server.store.passTime((NINETY_DAYS - 5) * 1000);
    assertThat(ask(read, "").status()).isEqualTo(404);
    assertThat(ttlAfter(write, "keep-ttl=true", read)).isEmpty();
    assertThat(ttlAfter(write, "expires-in=9000000000000000", read)).isEqualTo("9000000000000000");
    assertThat(ttlAfter(write, "expires-in=1&ttl=60", read)).isEqualTo("1");
    assertThat(ttlAfter(write, "ttl=" + NINETY_DAYS, read)).isEqualTo("" + NINETY_DAYS);
    assertThat(ttlAfter(write, "ttl=4294967295", read)).isEqualTo("4294967295");
  }

  @ParameterizedTest
  @CsvSource({"hincrby,hget", "zadd,zscore"})
  void anIncrementKeepsTheExpiryUnlessItNamesOne(String write, String read) throws IOException {
    assertThat(ttlAfter(write, "ttl=60", read)).isEqualTo("60");
    server.store.passTime(5000);
    assertThat(ttlAfter(write, "", read)).isEqualTo("55");
    assertThat(ttlAfter(write, "ttl=0", read)).isEmpty();
    assertThat(ttlAfter(write, "expires-in=9", read)).isEqualTo("9");
    assertThat(ttlAfter(write, "keep-ttl=false", read)).isEmpty();
  }

  @Test
  void theLinesOfABatchHaveTheSameExpiries() throws IOException {
    String increment = "{\"call\":\"hincrby\",\"tb\":\"t\",\"key\":\"k\",\"val\":1";
    String lines = increment + ",\"ttl\":" + NINETY_DAYS + "}\n" + increment + "}";
    server.ask("POST", "/batch", Bytes.utf8(lines).unsafeArray());
    Response counter = ask("hget", "");
    assertThat(counter.text()).isEqualTo("2");
    assertThat(counter.header("Ttl")).isEqualTo("" + NINETY_DAYS);
  }

  @ParameterizedTest
  @CsvSource({"hincrby,hget,", "zadd,zscore,", "put,get,ttl=2592001"})
  void strictModeDropsTheExpiryAsHustdbDoes(String write, String read, String options)
      throws IOException {
    server.close();
    server = new TestServer(TestServer.settings().with(HustdbDialect.STRICT));
    ask(write, "ttl=60");
    ask(write, options == null ? "" : options);
    server.store.passTime(NINETY_DAYS * 1000);
    assertThat(ask(read, "").status()).isEqualTo(200);
  }

  @Test
  void theSameScoreRenewsTheExpiryAndChecksTheVersion() throws IOException {
    assertThat(sameScore("ttl=60").header("Version")).isEqualTo("1");
    server.store.passTime(5000);
    assertThat(sameScore("keep-ttl=true").header("Version")).isEqualTo("1");
    assertThat(sameScore("ttl=60").header("Version")).isEqualTo("2");
    assertThat(ask("zscore", "").header("Ttl")).isEqualTo("60");
    assertThat(sameScore("ver=1&keep-ttl=true").header("Error")).isEqualTo("version-conflict");
    assertThat(sameScore("ver=2").header("Version")).isEqualTo("3");
    assertThat(ask("zscore", "").header("Ttl")).isEmpty();
    assertThat(sameScore("").header("Version")).isEqualTo("3");
    assertThat(sameScore("ver=2").header("Error")).isEqualTo("version-conflict");
  }

  @Test
  void inStrictModeTheSameScoreChangesNothing() throws IOException {
    server.close();
    server = new TestServer(TestServer.settings().with(HustdbDialect.STRICT));
    ask("zadd", "");
    ask("zadd", "");
    assertThat(server.ask("POST", "/zadd?tb=t&key=m&score=2&ver=1&ttl=5").status()).isEqualTo(200);
    server.store.passTime(6000);
    assertThat(ask("zscore", "").header("Version")).isEqualTo("2");
  }

  private Response sameScore(String options) throws IOException {
    return server.ask("POST", "/zadd?tb=t&key=m&score=1&" + options);
  }

  @ParameterizedTest
  @CsvSource({
    "put, ver=7",
    "put, Version=7",
    "put, keep-ttl=true",
    "del, ver=7",
    "hdel, ver=7",
    "expire, keep-ttl=true&ttl=5",
    "persist, ttl=5",
    "append, ttl=5",
    "hset, ttl=5",
    "hset, keep-ttl=false",
    "hincrby, expires-in=5",
    "hincrbyfloat, ttl=5"
  })
  void theCacheRefusesWhatItCannotDo(String write, String options) throws IOException {
    assertThat(ask("cache/" + write, options).header("Error"))
        .isEqualTo("malformed-parameter:" + options.split("=", -1)[0]);
  }

  @Test
  void theCacheDoesWhatItCan() throws IOException {
    ask("cache/put", "expires-in=60&ttl=5&keep-ttl=false&ver=0");
    assertThat(ask("cache/append", "keep-ttl=true&ttl=0").status()).isEqualTo(200);
    assertThat(ask("cache/ttl", "").text()).isEqualTo("60");
    ask("cache/expire", "expires-in=90");
    assertThat(ask("cache/ttl", "").text()).isEqualTo("90");
  }

  @Test
  void anExpiryThatIsNoneIsRefused() throws IOException {
    for (String wrong : List.of("0", "-1", "90d", "9000000000000001", "5&keep-ttl=true")) {
      assertThat(ask("put", "expires-in=" + wrong).header("Error"))
          .as(wrong)
          .isEqualTo("malformed-parameter:expires-in");
    }
    assertThat(server.store.commands()).isEmpty();
  }

  @Test
  void aKeyTakesAnEmptyValueOnlyIfAsked() throws IOException {
    for (String target : List.of("/put?key=k&val=", "/hset?tb=t&key=k&allow-empty=true")) {
      assertThat(server.ask("POST", target).header("Error")).isEqualTo("missing-parameter:val");
    }
    assertThat(server.ask("POST", "/put?key=k&allow-empty=true").status()).isEqualTo(200);
    assertThat(server.store.value(Bytes.utf8("k"))).contains(Bytes.EMPTY);
  }

  private String ttlAfter(String write, String options, String read) throws IOException {
    assertThat(ask(write, options).status()).isEqualTo(200);
    return ask(read, "").header("Ttl");
  }

  private Response ask(String call, String options) throws IOException {
    String target = "/" + call + "?tb=t&key=k&val=1&score=1&opt=1&" + options;
    return server.ask("POST", target, new byte[] {'m'});
  }
}
