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
