package io.raftwood.server.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.fixtures.Checkout;
import io.raftwood.server.http.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The examples on the pages of JSON and of Bloom filters, and what RESP3 gets instead. */
class JsonAndBloomPagesTest {
  /** Each request has its reply on the same line, with the items of arrays in parentheses. */
  private static final Pattern EXAMPLE = Pattern.compile("(?m)^([A-Z].*?) +→ (.*)$");

  private TestRedis server;
  private RespClient client;

  @BeforeEach
  void connect() throws IOException {
    server = TestRedis.inMemory(TestServer.settings());
    client = server.connect();
  }

  @AfterEach
  void stop() throws IOException {
    client.close();
    server.close();
  }

  private String ask(String request) throws IOException {
    client.send(request + "\r\n");
    return reply();
  }

  private String reply() throws IOException {
    String head = client.line().strip();
    String rest = head.substring(1);
    if (head.equals("_") || head.equals("$-1") || head.equals("*-1")) {
      return "nil";
    }
    if (!head.matches("[*%].*")) {
      return head.startsWith("$") ? client.line().strip() : rest;
    }
    List<String> items = new ArrayList<>();
    for (int left = Integer.parseInt(rest) * (head.startsWith("%") ? 2 : 1); left > 0; left--) {
      items.add(reply());
    }
    return "(" + String.join(", ", items) + ")";
  }

  @ParameterizedTest
  @ValueSource(strings = {"json", "bloom-filters"})
  void theExamplesHold(String page) throws IOException {
    List<MatchResult> examples =
        EXAMPLE
            .matcher(Files.readString(Checkout.path("docs/redis/" + page + ".md")))
            .results()
            .toList();

    assertThat(examples).hasSizeGreaterThan(5);
    for (MatchResult example : examples) {
      assertThat(ask(example.group(1))).as(example.group(1)).isEqualTo(example.group(2));
    }
  }

  @Test
  void someRepliesDifferInResp3AndSoInScripts() throws IOException {
    ask("JSON.SET k $ [1,2.5,null]");
    String script = "EVAL \"redis.setresp(%d) return type(redis.call(unpack(ARGV)))\" 0 ";

    assertThat(ask("JSON.NUMINCRBY k $[*] 1")).isEqualTo("[2,3.5,null]");
    assertThat(ask(script.formatted(2) + "JSON.TYPE k")).isEqualTo("string");
    assertThat(ask(script.formatted(3) + "JSON.TYPE k")).isEqualTo("table");
    assertThat(ask(script.formatted(2) + "BF.ADD f a")).isEqualTo("number");
    assertThat(ask(script.formatted(3) + "BF.ADD f a")).isEqualTo("boolean");
    ask("HELLO 3");
    assertThat(ask("JSON.NUMINCRBY k $[*] 1")).isEqualTo("(3, 4.5, nil)");
    assertThat(ask("JSON.TYPE absent")).isEqualTo("(nil)");
    assertThat(ask("BF.MEXISTS f a b")).isEqualTo("(t, f)");
    assertThat(ask("BF.INFO f items")).isEqualTo("(Number of items inserted, 1)");
  }
}
