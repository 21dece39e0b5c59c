package io.raftwood.server.http;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.fixtures.Seeds;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.failure.OutcomeUnknownException;
import io.raftwood.raft.failure.OverloadedException;
import io.raftwood.server.client.settings.TreeSettings;
import io.raftwood.server.http.RawClient.Response;
import io.raftwood.tree.model.Fanout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code dt/put}, {@code dt/delrange}, {@code dt/count}, {@code dt/node}, and prefixes. */
@ParameterizedClass
@ValueSource(strings = {"", "/db/3"})
class TreeRangeEndpointsTest {
  private static final String KEY = "Idempotency-Key: once";

  @Parameter private String base;
  private TestServer server;
  private TreeClient client;

  /** With real transactions and idempotency keys. */
  private void serveReplica() throws IOException {
    OneReplica replica = new OneReplica();
    replica.raise(FeatureLevel.NEWEST);
    serve(replica::in);
  }

  private void serve(UnaryOperator<Stores> stores) throws IOException {
    server =
        new TestServer(
            TestServer.settings().with(new TreeSettings(true, new Fanout(4, 4))), stores);
    client = new TreeClient(server, base, List.of());
    client.text("create", "tree_id=t");
  }

  @AfterEach
  void stop() throws IOException {
    client.close();
    server.close();
  }

  private void load(int entries) throws IOException {
    String lines = IntStream.range(0, entries).mapToObj("k%04d\tv\n"::formatted).collect(joining());
    assertThat(client.post("load?tree_id=t", lines).header("Error")).isEmpty();
  }

  private JSONObject call(String call, String form, String... headers) throws IOException {
    JSONObject envelope = JSON.parseObject(client.call(call, "tree_id=t&" + form, headers));
    assertThat(envelope.getString("status"))
        .as("%s %s: %s", call, form, envelope)
        .isEqualTo("success");
    return envelope;
  }

  private int count() throws IOException {
    return call("count", "").getIntValue("data");
  }

  private String error(String call, String form) throws IOException {
    Response response = client.post(call, form, "Content-Type: application/x-www-form-urlencoded");
    TreeClient.assertFailure(TreeClient.envelope(response), 805);
    return response.header("Error");
  }

  private Response lines(String target, String... lines) throws IOException {
    byte[] body = String.join("\n", lines).replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    try (RawClient raw = server.connect()) {
      raw.send(RawClient.head("POST", base + target, "Content-Length: " + body.length));
      raw.send(body);
      return raw.read().orElseThrow();
    }
  }

  @Test
  void theRoutesBehaveAsASortedMap() throws IOException {
    serveReplica();
    SplittableRandom random = new SplittableRandom(Seeds.chosen());
    NavigableMap<String, String> model = new TreeMap<>();
    for (int step = 0; step < 150; step++) {
      for (int i = 0; i < 3; i++) {
        String key = text(random, 4);
        assertThat(call("put", "key=" + key + "&value=" + step).getBoolean("existed"))
            .isEqualTo(model.put(key, "" + step) != null);
      }
      String prefix = text(random, 2);
      String from = random.nextBoolean() ? "" : text(random, 3);
      String to = random.nextBoolean() ? "" : text(random, 3);
      String form =
          ("prefix=" + prefix + "&from=" + from + "&to=" + to).replaceAll("&\\w+=(?!\\w)", "");
      List<String> keys =
          model.tailMap(from, false).keySet().stream()
              .filter(key -> key.startsWith(prefix) && (to.isEmpty() || key.compareTo(to) <= 0))
              .toList();
      assertThat(call("range", form).getJSONArray("data").toString())
          .isEqualTo(
              JSON.toJSONString(keys.stream().map(key -> List.of(key, model.get(key))).toList()));
      JSONObject counted = call("count", form);
      assertThat(counted.getIntValue("data")).isEqualTo(keys.size());
      assertThat(counted.getString("last")).isEqualTo(keys.isEmpty() ? null : keys.getLast());
      if (random.nextInt(4) == 0) {
        client.succeeds("delrange", "tree_id=t&" + form, keys.size() + ",\"more\":false");
        keys.forEach(model::remove);
      }
    }
    assertThat(count()).isEqualTo(model.size());
  }

  private static String text(SplittableRandom random, int lengthMax) {
    return random
        .ints(1 + random.nextInt(lengthMax), 'a', 'd')
        .mapToObj(Character::toString)
        .collect(joining());
  }

  @Test
  void aPrefixAlsoBoundsADescendingRange() throws IOException {
    serveReplica();
    load(30);
    client.succeeds(
        "range", "tree_id=t&prefix=k001&reverse=true&limit=1", "[[\"k0019\",\"v\"]],\"more\":true");
    client.succeeds(
        "range",
        "tree_id=t&prefix=k001&reverse=true&from=k0011",
        "[[\"k0010\",\"v\"]],\"more\":false");
  }

  @Test
  void oneRequestDeletesWithManyCommandsAndItsRetryDeletesNothing() throws IOException {
    serveReplica();
    load(2500);
    assertThat(call("delrange", "all=true", KEY).getIntValue("data")).isEqualTo(2500);
    load(3);
    assertThat(call("delrange", "all=true", KEY).getIntValue("data")).isEqualTo(2500);
    assertThat(count()).isEqualTo(3);
    client.fails("delrange", "tree_id=unknown&all=true", 801);
    client.text("put", "tree_id=unknown&key=k&value=");
  }

  @Test
  void aFailureNeverHidesWhatWasDeleted() throws IOException {
    serve(stores -> stores);
    load(3500);
    server.trees.failAfter(1, new OverloadedException("busy"));
    client.succeeds("delrange", "tree_id=t&prefix=k", "1000,\"more\":true");
    assertThat(client.call("delrange", "tree_id=t&prefix=k")).contains("nothing was done");
    server.trees.failAfter(1, new OutcomeUnknownException("no reply"));
    assertThat(client.call("delrange", "tree_id=t&prefix=k")).contains("the outcome is unknown");
    server.trees.recover();
    client.succeeds("delrange", "tree_id=t&prefix=k", "1500,\"more\":false");
  }

  @Test
  void noSlipWidensADeletion() throws IOException {
    serveReplica();
    load(3);
    String table =
        """
        => missing-parameter:prefix, from, to or all
        all=false => missing-parameter:prefix, from, to or all
        all= => malformed-parameter:all
        all=true&prefix=x => malformed-parameter:all
        prefix= => missing-parameter:prefix
        from=a&to= => missing-parameter:to
        all=true&prefix= => missing-parameter:prefix
        prefix=x&prefix=k => duplicate-parameter:prefix
        from=a&too=b => misspelled-guard:too
        from=a&To=b => misspelled-guard:To
        all=true&key=k => misspelled-guard:key
        from=a&limit=1 => misspelled-guard:limit
        from=a&reverse=true => misspelled-guard:reverse
        from=a&t%o=b => misspelled-guard:one of its parameters
        from=a&%0D%0Ato=b => misspelled-guard:one of its parameters
        """;
    for (String line : table.lines().toList()) {
      String[] row = line.split(" ?=> ", -1);
      assertThat(error("delrange", "tree_id=t&" + row[0])).as(line).isEqualTo(row[1]);
    }
    assertThat(error("delrange?to=b", "tree_id=t&from=a")).isEqualTo("misspelled-guard:to");
    assertThat(
            lines("/txn", "{'then':'dt/delrange','tree_id':'t','from':'a','too':'b'}")
                .header("Error"))
        .endsWith("line 1: misspelled-guard:too");
    assertThat(count()).isEqualTo(3);
  }

  @Test
  void whatATreeCannotDoIsRefused() throws IOException {
    serveReplica();
    load(1);
    String form = "tree_id=t&key=k0000&old_value=v&value=w&node_id=1.1&prop_name=p&all=true&";
    for (String name : List.of("ttl", "expires-in", "ver", "rev")) {
      String refusal = "misspelled-guard:" + name + ", ";
      for (String call :
          List.of(
              "create", "drop", "insert", "delete", "setcas", "casmetaprop", "put", "delrange")) {
        assertThat(error(call, form + name + "=1")).as(call).startsWith(refusal);
        assertThat(error(call + "?" + name + "=1", form)).as(call).startsWith(refusal);
      }
      assertThat(error("load?tree_id=t&" + name + "=1", "a\tb\n")).startsWith(refusal);
    }
    assertThat(error("range", "tree_id=t&count=true"))
        .isEqualTo("misspelled-guard:count, use limit or dt/count");
    assertThat(error("count", "tree_id=t&reverse=true")).isEqualTo("misspelled-guard:reverse");
    client.succeeds("range", "tree_id=t", "[[\"k0000\",\"v\"]],\"more\":false");
  }

  @Test
  void aWriteThatComparesNothingRefusesEveryGuard() throws IOException {
    serveReplica();
    load(1);
    String form = "tree_id=t&key=new&value=w";
    for (String name : List.of("old_value", "oldValue", "version", "if-match", "etag")) {
      String refusal = "misspelled-guard:" + name + ", use ";
      for (String call : List.of("insert", "put", "create", "drop", "delrange")) {
        assertThat(error(call, form + "&" + name + "=")).as(call).startsWith(refusal);
        assertThat(error(call + "?" + name + "=x", form)).as(call).startsWith(refusal);
      }
      assertThat(error("load?tree_id=t&" + name + "=x", "a\tb\n")).startsWith(refusal);
      String line = "{'call':'dt/drop','tree_id':'t','" + name + "':'x'}";
      assertThat(lines("/batch", line).text()).contains(refusal);
      assertThat(lines("/txn", line).header("Error")).contains(refusal);
    }
    assertThat(count()).isOne();
  }

  @Test
  void theQueryStringOfANewCallMayOnlyRepeatItsDatabase() throws IOException {
    serveReplica();
    assertThat(error("count?prefix=x", "tree_id=t")).isEqualTo("misspelled-guard:prefix");
    String database = "?db=" + (base.isEmpty() ? 0 : 3);
    call("put" + database, "key=k&value=v");
    assertThat(call("count" + database, "").getIntValue("data")).isOne();
  }

  @Test
  void aDeletionTakesTheLongestIdempotencyKey() throws IOException {
    serveReplica();
    load(1);
    String key = "Idempotency-Key: " + "k".repeat(128);
    assertThat(call("delrange", "all=true", key).getIntValue("data")).isOne();
  }

  @Test
  void aTransactionDeletesAllOfARangeOrNothing() throws IOException {
    serveReplica();
    load(1001);
    String put = "{'then':'dt/put','tree_id':'t','key':'a','value':'1'}";
    Response refused = lines("/txn", put, "{'then':'dt/delrange','tree_id':'t','prefix':'k'}");
    assertThat(refused.header("Error")).isEqualTo("call-refused:line 2: too-long:range");
    assertThat(count()).isEqualTo(1001);
    Response done = lines("/txn", put, "{'then':'dt/delrange','tree_id':'t','prefix':'k0'}");
    assertThat(done.text()).contains("\"existed\":false", "\"data\":1000,\"more\":false");
    assertThat(count()).isEqualTo(2);
  }

  @Test
  void aLineOfABatchIsOneCommand() throws IOException {
    serve(stores -> stores);
    load(2001);
    String line = "{'call':'dt/delrange','tree_id':'t','all':true}";
    assertThat(lines("/batch", line).text()).contains("\"data\":1000,\"more\":true");
    assertThat(lines("/batch?atomic=true", line).text()).contains("too-long:range");
    assertThat(count()).isEqualTo(1001);
    for (String call : List.of("count", "node")) {
      assertThat(lines("/batch", "{'call':'dt/" + call + "','tree_id':'t'}").header("Error"))
          .endsWith("no such call in a batch");
    }
  }

  @Test
  void aNodeHasItsRangeChildrenAndProperties() throws IOException {
    serveReplica();
    load(5);
    String root = client.text("getroot", "tree_id=t");
    client.succeeds("casmetaprop", "node_id=" + root + "&prop_name=owner&value=ann", "true");
    String left = call("get", "key=k0000").getString("node");
    String right = call("get", "key=k0004").getString("node");
    String cut = client.text("getmetaprop", "prop_name=sys.low&node_id=" + right);
    String expected =
        "{'id':'%s','from':null,'to':null,'leaf':false,'children':[{'id':'%s','from':null,'to':'%s'},"
            + "{'id':'%s','from':'%3$s','to':null}],'properties':{'owner':'ann'},'more':false}";
    client.succeeds(
        "node", "node_id=" + root, expected.formatted(root, left, cut, right).replace('\'', '"'));
    expected =
        "{'id':'%s','from':null,'to':'%s','leaf':true,'entries':%d,'children':[],'properties':{},'more':false}";
    client.succeeds(
        "node",
        "node_id=" + left,
        expected.formatted(left, cut, Integer.parseInt(cut.substring(1))).replace('\'', '"'));
    client.fails("node", "node_id=1.777", 806);
  }
}
