package io.raftwood.it.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.it.Cluster;
import io.raftwood.it.OnSharedCluster;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.workload.CacheWrites;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Requests that follow {@code /openapi.json} get the responses that it declares. */
@OnSharedCluster
@Tag("cluster")
class OpenApiResponsesTest {
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final String IDEMPOTENCY_KEY = "Idempotency-Key";
  private static final String EVENTS = "text/event-stream";
  private static final Set<String> TRANSPORT_HEADERS =
      Set.of(
          ("server date connection content-type content-length transfer-encoding cache-control"
                  + " x-accel-buffering")
              .split(" ", 0));

  /** {@code target [body] [=> Error]}. In a body, {@code |} ends a line. */
  private static final String SAMPLES =
      """
      /put?key=oa:1&ttl=600 one
      /put?key=oa:1&ver=9 two => version-conflict
      /get?key=oa:1
      /get?key=oa:none&consistency=local => not-found
      /exist?key=oa:1
      /get2?key=oa:1
      /hset?tb=oa:h&key=a 1
      /hincrby?tb=oa:h&key=a&val=2
      /hget?tb=oa:h&key=a
      /hexist?tb=oa:h&key=a
      /hget2?tb=oa:h&key=a
      /sadd?tb=oa:s m
      /sismember?tb=oa:s m
      /sismember2?tb=oa:s m
      /zadd?tb=oa:z&score=5 m
      /zscore?tb=oa:z m
      /zscore2?tb=oa:z m
      /zismember?tb=oa:z m
      /zrangebyrank?tb=oa:z&offset=0&size=9
      /zrangebyscore?tb=oa:z&min=0&max=9&offset=0&size=9&noval=false
      /zrevrangebyrank?tb=oa:z&offset=0&size=9
      /zrevrangebyscore?tb=oa:z&min=0&max=9&offset=0&size=9&noval=false
      /zrank?tb=oa:z&reverse=true m
      /expire?key=oa:1&expires-in=600&if-none=true
      /persist?key=oa:1
      /persist?key=oa:1 => no-expiry
      /hexpire?tb=oa:h&key=a&expires-in=600
      /hpersist?tb=oa:h&key=a
      /sexpire?tb=oa:s&expires-in=600 m
      /spersist?tb=oa:s m
      /zexpire?tb=oa:z&expires-in=600 m
      /zpersist?tb=oa:z m
      /delrange?tb=oa:h&prefix=none
      /delrange tb=oa:h&from=x&to=y
      /cache/put?key=oa one
      /cache/append?key=oa two
      /cache/expire?key=oa&ttl=600
      /cache/ttl?key=oa
      /cache/persist?key=oa
      /cache/exist?key=oa
      /cache/get?key=oa
      /cache/del?key=oa
      /cache/hset?tb=oa&key=a 1
      /cache/hincrby?tb=oa&key=a&val=1
      /cache/hincrbyfloat?tb=oa&key=a&val=0.5
      /cache/hexist?tb=oa&key=a
      /cache/hget?tb=oa&key=a
      /cache/hdel?tb=oa&key=a
      /dt/create tree_id=oa
      /dt/insert tree_id=oa&key=a&value=1
      /dt/insert tree_id=oa&key=a&value=exists
      /dt/load?tree_id=oa b\t2|c\t3|
      /dt/setcas tree_id=oa&key=a&old_value=1&value=2
      /dt/setcas tree_id=oa&key=a&old_value=1&value=3 => compare-failed
      /dt/get tree_id=oa&key=a
      /dt/get tree_id=oa&key=none
      /dt/get tree_id=oa-none&key=a&consistency=local => no-such-tree
      /dt/seek tree_id=oa&key=a
      /dt/range tree_id=oa&limit=2&reverse=true
      /dt/put tree_id=oa&key=d&value=4
      /dt/count tree_id=oa&prefix=d
      /dt/delrange tree_id=oa&prefix=d
      /dt/count tree_id=oa&from=c
      /dt/list limit=1
      /dt/info tree_id=oa
      /dt/getroot tree_id=oa
      /dt/getdownnodes node_id=ROOT
      /dt/getupnode node_id=ROOT
      /dt/casmetaprop node_id=ROOT&prop_name=p&value=1
      /dt/getmetaprop node_id=ROOT&prop_name=p
      /dt/node node_id=ROOT
      /batch {"call":"put","key":"oa:2","body64":"/w=="}|{"call":"get","key":"oa:2"}
      /batch {"call":"get","key":"oa:none","consistency":"local"}|{"call":"dt/info","tree_id":"oa"}
      /txn {"if":"exist","key":"oa:1"}|{"then":"put","key":"oa:1","val":"x","keep-ttl":true}
      /txn {"if-not":"exist","key":"oa:1"}|{"else":"get","key":"oa:1"}
      /txn {"call":"del","key":"oa:1","ver":9} => call-refused:line 1: version-conflict
      /range?prefix=oa:&limit=1
      /range?prefix=oa&separator=:&consistency=local
      /range prefix=oa:&count=true
      /scan?tb=oa:h&noval=false&consistency=local
      /redis?db=9 RPUSH oa a|EXPIRE oa 600|
      /redis/keys?db=9
      /redis/keys db=9&details=false
      /redis/describe?db=9 b2E=
      /watch?prefix=oa:&from=start
      /watch tb=oa&from=start&wait=30s
      /keys?peer=0&file=6&offset=0&size=1000&noval=false
      /hkeys?peer=0&tb=oa:h&offset=0&size=9&noval=false
      /smembers?peer=0&tb=oa:s&offset=0&size=9
      /stat?peer=0
      /stat?peer=0&tb=oa:h
      /stat_all?peer=0
      /file_count?peer=0
      /sync_alive
      /sync_status
      /get_table
      /del?key=oa:1
      /del?key=oa:2
      /hdel?tb=oa:h&key=a
      /srem?tb=oa:s m
      /zrem?tb=oa:z m
      /dt/delete tree_id=oa&key=a
      /dt/drop tree_id=oa
      /redis?db=9 DEL oa|
      /db/13/put?key=oa one
      /db/13/flush
      """;

  private final Cluster cluster;
  private final OpenApiDocument api;

  /** The paths that have succeeded, alone and with the type of the body. */
  private final Set<String> checked = new HashSet<>();

  OpenApiResponsesTest(Cluster cluster) throws IOException {
    this.cluster = cluster;
    String text = new PlainHttp(cluster).ask(0, "GET", "/openapi.json", "", "").text();
    api = new OpenApiDocument(JSON.parseObject(text));
  }

  @Test
  void everyDataRouteRespondsAsDeclared() throws Exception {
    new CacheWrites(cluster).awaitWhole();
    String records = field("/watch?wait=0s", "cursor");
    String objects = field("/watch?kind=object&wait=0s", "cursor");
    String root = field("/dt/create tree_id=oa", "data");
    for (String sample : SAMPLES.replace("ROOT", root).lines().toList()) {
      if (sample.startsWith("/keys")) {
        // The listings of a peer are local reads.
        cluster.awaitEqualReplicas();
      }
      play(sample, "*/*");
    }
    cluster.awaitEqualReplicas();
    assertThat(field("/watch?wait=30s&from=" + records, "changes")).contains("kind");
    assertThat(field("/watch?kind=object&wait=30s&from=" + objects, "changes")).contains("event");
    play("/watch?prefix=oa:&from=start", EVENTS);
    api.at(api.root(), "paths").keySet().forEach(this::requireChecked);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "RangePage|{'cursor':null,'records':[{'key':'YQ==','new':1}]}|schema of $.records[].new",
        "RangePage|{'cursor':null,'records':[{'key':'*'}]}|$.records[].key",
        "RangePage|{'cursor':1}|$.cursor",
        "RangePage|{'count':1}|required in $",
        "TransactionResult|{'status':200,'branch':'other'}|$.branch",
        "TreeValueResult|{'status':'fail','code':801,'data':'','node':''}|schema of $.node"
      })
  void aDeviationFails(String name, String json, String message) {
    JSONObject schema = api.at(api.root(), "components", "schemas", name);
    assertThatThrownBy(() -> api.check("$", JSON.parse(json), schema))
        .hasMessageContaining(message);
  }

  private void requireChecked(String path) {
    JSONObject methods = api.at(api.root(), "paths", path);
    for (String method : methods.keySet()) {
      JSONObject operation = api.at(methods, method);
      if (!List.of("admin", "backup").contains(operation.getString("x-role"))
          && !operation.getJSONArray("tags").contains("service")) {
        assertThat(checked).as("paths with a sample").contains(path);
        api.at(operation, "responses", "200", "content")
            .forEach((type, content) -> assertThat(checked).contains(path + " " + type));
      }
    }
  }

  private String field(String sample, String name) throws Exception {
    return JSON.parseObject(play(sample, "*/*")).getString(name);
  }

  /** Sends {@code sample} with the declared method and type; the body of the response. */
  private String play(String sample, String accept) throws Exception {
    String[] sides = sample.split(" => ", 2);
    String[] parts = sides[0].split(" ", 2);
    String body = parts.length > 1 ? parts[1].replace('|', '\n') : "";
    URI uri = URI.create("http://127.0.0.1:" + cluster.node(0).httpPort() + parts[0]);
    String path = uri.getPath().replaceFirst("^/db/\\d+", "");
    JSONObject methods = api.at(api.root(), "paths", path);
    String method = List.copyOf(methods.keySet()).get(body.isEmpty() ? 0 : methods.size() - 1);
    JSONObject operation = api.at(methods, method);
    List<String> parameters =
        api.all(operation, "parameters").stream().map(one -> one.getString("name")).toList();
    assertThat(names(uri.getQuery())).as(sample).isSubsetOf(parameters);
    HttpRequest.Builder request =
        HttpRequest.newBuilder(uri)
            .method(method.toUpperCase(Locale.ROOT), HttpRequest.BodyPublishers.ofString(body))
            .header("Accept", accept);
    if (!body.isEmpty()) {
      JSONObject content = api.at(operation, "requestBody", "content");
      String type = content.keySet().iterator().next();
      checkBody(sample, content, type, body);
      request.header("Content-Type", type);
    }

    Response response = send(sample, request, operation);
    assertThat(response.error).as(sample).isEqualTo(sides.length > 1 ? sides[1] : "");
    if (response.error.isEmpty()) {
      checked.addAll(List.of(path, path + " " + response.type));
    }
    // Only a route that honours the key minds its length.
    Response again = send(sample, request.header(IDEMPOTENCY_KEY, "k".repeat(129)), operation);
    assertThat(parameters.contains(IDEMPOTENCY_KEY))
        .as("%s declares %s", sample, IDEMPOTENCY_KEY)
        .isEqualTo(again.error.equals("too-long:" + IDEMPOTENCY_KEY));
    return response.body;
  }

  private record Response(String error, String type, String body) {}

  private Response send(String sample, HttpRequest.Builder request, JSONObject operation)
      throws Exception {
    HttpResponse<Stream<String>> response =
        HTTP.send(request.build(), HttpResponse.BodyHandlers.ofLines());
    JSONObject responses = api.at(operation, "responses");
    String status = Integer.toString(response.statusCode());
    JSONObject declared = api.at(responses, responses.containsKey(status) ? status : "default");
    Set<String> headers = new HashSet<>(TRANSPORT_HEADERS);
    api.at(declared, "headers")
        .keySet()
        .forEach(name -> headers.add(name.toLowerCase(Locale.ROOT)));
    assertThat(response.headers().map().keySet()).as(sample).isSubsetOf(headers);
    String type = response.headers().firstValue("Content-Type").orElseThrow().split(";", 2)[0];
    String body = read(response.body());
    if (!body.isEmpty()) {
      checkBody(sample, api.at(declared, "content"), type, body);
    }
    return new Response(response.headers().firstValue("Error").orElse(""), type, body);
  }

  /** A watch never ends, so it is read up to the end of its initial state. */
  private static String read(Stream<String> body) {
    try (body) {
      StringJoiner text = new StringJoiner("\n");
      Iterator<String> lines = body.iterator();
      while (!text.toString().contains("{\"op\":\"synced\"") && lines.hasNext()) {
        text.add(lines.next());
      }
      return text.toString();
    }
  }

  private void checkBody(String sample, JSONObject content, String type, String body) {
    assertThat(content).as(sample).containsKey(type);
    JSONObject outer = api.at(content, type, "schema");
    JSONObject schema = outer.containsKey("contentSchema") ? api.at(outer, "contentSchema") : outer;
    switch ((String) outer.getOrDefault("contentMediaType", type)) {
      case "application/json" -> api.check(sample, JSON.parse(body), schema);
      case "application/x-ndjson" -> api.check(sample, items(body, ""), schema);
      case EVENTS -> api.check(sample, items(body, "data: "), schema);
      case "application/x-www-form-urlencoded" ->
          assertThat(names(body)).as(sample).isSubsetOf(api.at(schema, "properties").keySet());
      default ->
          assertThat(body).as("JSON without a schema: %s", sample).doesNotMatch("(?s)[\\[{].*");
    }
  }

  private static JSONArray items(String body, String prefix) {
    return body.lines()
        .filter(line -> line.startsWith(prefix))
        .map(line -> JSON.parse(line.substring(prefix.length())))
        .collect(Collectors.toCollection(JSONArray::new));
  }

  private static List<String> names(String query) {
    return query == null ? List.of() : List.of(query.split("=[^&]*&?", 0));
  }
}
