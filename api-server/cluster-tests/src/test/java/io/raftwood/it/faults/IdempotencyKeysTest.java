package io.raftwood.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.HustdbClient;
import io.raftwood.fixtures.Seeds;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.ClusterStatus;
import io.raftwood.it.EmbeddedCluster;
import io.raftwood.it.PlainHttp;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two users send writes of all kinds with few idempotency keys, and repeat them at any node, while
 * the leaders change. Each success has taken effect exactly once, and nothing else has.
 */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class IdempotencyKeysTest {
  private static final ClusterSpec SPEC =
      ClusterSpec.threeNodes()
          .with("raft.prefer-leader", "false")
          .with("auth.enabled", "true")
          .with("auth.iterations", "1000");
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final List<String> USERS = List.of("ann:first-secret", "bob:second-secret");
  private static final int ROUNDS = 4;
  private static final int CLIENTS = 3;
  private static final int STEPS = 40;
  private static final int KEYS_PER_ROUND = 4;
  private static final Pattern UNSETTLED =
      Pattern.compile("outcome-unknown|no-quorum|overloaded|not-ready");

  /** Which nodes lag is no part of a result. */
  private static final Pattern LAG = Pattern.compile(",\"sync\":\\[[^]]*]|,\"fail\":\"[^\"]*\"");

  private static final String ADD = "{'call':'hincrby','tb':'h','key':'#','val':1}\n";
  private static final String PUT = "{'call':'put','key':'#','val':'v'}\n";
  private static final String CACHE_ADD = "{'call':'cache/hincrby','tb':'h','key':'#','val':1}\n";
  private static final String INSERT = "{'call':'dt/insert','tree_id':'t','key':'#','value':'v'}\n";
  private static final String ATOMIC = "/batch?atomic=true";

  /** What counts how often a request has taken effect. */
  private enum Counter {
    FIELD("{'call':'hget','tb':'h','key':'#'}"),
    VERSION("{'call':'get','key':'#'}"),
    CACHE("{'call':'cache/hget','tb':'h','key':'#'}"),
    MEMBER("{'call':'sismember','tb':'s','body':'#'}"),
    SCORE("{'call':'zscore','tb':'z','key':'#'}"),
    /** A second insert changes nothing, so it shows only in its response. */
    ENTRY("{'call':'dt/get','tree_id':'t','key':'#'}");

    private final String read;

    Counter(String read) {
      this.read = read;
    }

    int in(String line) {
      var result = JSON.parseObject(line);
      return switch (this) {
        case FIELD, CACHE, SCORE -> result.getIntValue("body");
        case VERSION, MEMBER -> result.getIntValue("version");
        case ENTRY -> result.getJSONObject("body").get("data") == null ? 0 : 1;
      };
    }
  }

  /** In target and body, {@code #} stands for the request's subject and {@code $} for its key. */
  private record Kind(String target, String body, Set<Counter> counters) {
    Kind(String target, String body, Counter first, Counter... more) {
      this(target, body, EnumSet.of(first, more));
    }
  }

  private static final List<Kind> KINDS =
      List.of(
          new Kind("/put?key=#", "v", Counter.VERSION),
          new Kind("/hincrby?tb=h&key=#&val=1", "", Counter.FIELD),
          new Kind("/sadd?tb=s", "#", Counter.MEMBER),
          new Kind("/zadd?tb=z&score=1&opt=1", "#", Counter.SCORE),
          new Kind("/cache/hincrby?tb=h&key=#&val=1", "", Counter.CACHE),
          new Kind("/dt/insert", "tree_id=t&key=#&value=v", Counter.ENTRY),
          new Kind("/dt/load?tree_id=t", "#\tv\n", Counter.ENTRY),
          new Kind("/txn", ADD + PUT + INSERT, Counter.FIELD, Counter.VERSION, Counter.ENTRY),
          new Kind("/batch", ADD + CACHE_ADD + PUT, Counter.FIELD, Counter.CACHE, Counter.VERSION),
          new Kind("/batch", keyed(ADD), Counter.FIELD),
          new Kind(
              ATOMIC, ADD + INSERT + "{'call':'del','key':'none'}", Counter.FIELD, Counter.ENTRY),
          new Kind(ATOMIC, PUT + keyed(ADD), Counter.VERSION, Counter.FIELD),
          new Kind(ATOMIC, CACHE_ADD + "{'call':'cache/del','key':'none'}", Counter.CACHE),
          new Kind(ATOMIC, ADD + INSERT + "{'call':'put','key':'#','val':'v','ver':9}", Set.of()),
          new Kind(
              ATOMIC,
              CACHE_ADD
                  + "{'call':'cache/put','key':'x','val':'v'}\n"
                  + "{'call':'cache/hset','tb':'x','key':'f','val':'v'}",
              Set.of()));

  private record Request(Kind kind, String subject, String user, String key) {}

  @TempDir Path directory;

  private final Map<Request, String> responses = new ConcurrentHashMap<>();
  private final AtomicInteger turn = new AtomicInteger();
  private Cluster cluster;

  private static String keyed(String line) {
    return line.replace("}", ",'idempotency-key':'$'}");
  }

  @Test
  void eachSuccessTakesEffectOnceAndNothingElseDoes() throws Exception {
    try (Cluster started = EmbeddedCluster.start(SPEC, directory)) {
      cluster = started;
      addUsers();
      assertThat(settled("/dt/create", USERS.get(0), "tree", "tree_id=t")).contains("success");
      SplittableRandom seeds = new SplittableRandom(Seeds.chosen());
      List<Client> clients =
          IntStream.range(0, CLIENTS).mapToObj(i -> new Client("c" + i, seeds.split())).toList();
      for (int round = 0; round < ROUNDS; round++) {
        int keys = round * KEYS_PER_ROUND;
        List<CompletableFuture<Void>> running =
            clients.stream()
                .map(client ->
                    CompletableFuture.runAsync(
                        () -> client.run(keys), task -> new Thread(task).start()))
                .toList();
        changeLeader(round == ROUNDS - 1);
        running.forEach(CompletableFuture::join);
      }
      checkEffects();
    }
  }

  private void addUsers() throws IOException {
    PlainHttp http = new PlainHttp(cluster);
    for (String user : USERS) {
      String[] login = user.split(":", 2);
      String query = "roles=read,write,admin&name=" + login[0];
      int status =
          user.equals(USERS.get(0))
              ? http.addFirstUser(query, login[1])
              : http.status(0, "POST", "/admin/users/put?" + query, USERS.get(0), login[1]);
      assertThat(status).isEqualTo(200);
    }
    for (int i = 0; i < cluster.size(); i++) {
      int node = i;
      Await.until(
          "the users at node " + i,
          LIMIT,
          () -> http.status(node, "GET", "/whoami", USERS.get(1), "") == 200,
          cluster::logs);
    }
  }

  private void changeLeader(boolean byStop) throws InterruptedException {
    String leader = leader();
    if (byStop) {
      cluster.stop(cluster.indexOf(leader));
      return;
    }
    int next = (cluster.indexOf(leader) + 1) % cluster.size();
    String target = "/admin/leader/transfer?group=data-0&node=" + cluster.node(next).name();
    Await.until(
        "the next leader",
        LIMIT,
        () ->
            new PlainHttp(cluster).status(next, "POST", target, USERS.get(0), "") == 200
                && !leader().equals(leader),
        cluster::logs);
  }

  /** The cluster's own look-up does not log in. */
  private String leader() {
    AtomicReference<Optional<String>> leader = new AtomicReference<>();
    Await.until(
        "a leader",
        LIMIT,
        () -> {
          HttpReply status =
              new PlainHttp(cluster).ask(0, "GET", "/admin/status", USERS.get(0), "");
          leader.set(ClusterStatus.parse(status.text()).leader("data-0"));
          return leader.get().isPresent();
        },
        cluster::logs);
    return leader.get().orElseThrow();
  }

  private final class Client {
    private final String name;
    private final SplittableRandom random;
    private final List<Request> sent = new ArrayList<>();

    Client(String name, SplittableRandom random) {
      this.name = name;
      this.random = random;
    }

    void run(int firstKey) {
      for (int step = 0; step < STEPS; step++) {
        Request request = next(firstKey);
        sent.add(request);
        String response =
            settled(
                filled(request.kind().target(), request),
                request.user(),
                request.key(),
                filled(request.kind().body(), request));
        assertThat(response)
            .as("the retry of %s", request)
            .isEqualTo(responses.computeIfAbsent(request, first -> response));
      }
    }

    /** A new request, or an earlier one again, from either user. */
    private Request next(int firstKey) {
      String user = USERS.get(random.nextInt(USERS.size()));
      if (!sent.isEmpty() && random.nextBoolean()) {
        Request earlier = sent.get(random.nextInt(sent.size()));
        return new Request(earlier.kind(), earlier.subject(), user, earlier.key());
      }
      Kind kind = KINDS.get(random.nextInt(KINDS.size()));
      String key = "key-" + (firstKey + random.nextInt(KEYS_PER_ROUND));
      return new Request(kind, name + "-" + sent.size(), user, key);
    }
  }

  private static String filled(String text, Request request) {
    return text.replace("#", request.subject()).replace("$", request.key()).replace('\'', '"');
  }

  /**
   * Status, error, version and body of the first definite response, from one node after another.
   */
  private String settled(String target, String user, String key, String body) {
    List<HttpReply.Header> headers = new ArrayList<>(PlainHttp.basic(user));
    headers.add(new HttpReply.Header("Idempotency-Key", key));
    headers.add(new HttpReply.Header("Content-Type", "application/x-www-form-urlencoded"));
    AtomicReference<String> last = new AtomicReference<>("");
    Await.until(
        target,
        LIMIT,
        () -> {
          try (HustdbClient client =
              cluster.client(turn.getAndIncrement() % cluster.size(), LIMIT)) {
            HttpReply reply =
                client.request("POST", target, headers, body.getBytes(StandardCharsets.UTF_8));
            last.set(
                String.join(
                    " ",
                    Integer.toString(reply.status()),
                    reply.header("Error").orElse("ok"),
                    reply.header("Version").orElse("-"),
                    LAG.matcher(reply.text()).replaceAll("")));
          }
          return !UNSETTLED.matcher(last.get()).find();
        },
        last::get);
    return last.get();
  }

  private void checkEffects() {
    Map<String, Integer> successes = new HashMap<>();
    Map<String, Request> subjects = new HashMap<>();
    responses.forEach((request, response) -> {
      boolean fails = request.kind().counters().isEmpty();
      boolean refused = response.contains("idempotency-key-reused");
      assertThat(response)
          .as("%s", request)
          .matches(fails ? "409 call-refused:line 3: .*" : refused ? "(?s).*" : "(?s)200 ok .*");
      successes.merge(request.subject(), fails || refused ? 0 : 1, Integer::sum);
      subjects.put(request.subject(), request);
    });
    assertThat(successes.values()).contains(0, 1, 2);
    assertThat(responses.values()).anyMatch(one -> one.startsWith("422 idempotency-key-reused"));
    subjects.forEach((subject, request) -> checkCounters(request, successes.get(subject)));
  }

  private void checkCounters(Request request, int successes) {
    StringBuilder reads = new StringBuilder();
    for (Counter counter : Counter.values()) {
      reads.append(counter.read.replace("}", ",'consistency':'linearizable'}\n"));
    }
    String response = settled("/batch", USERS.get(0), "read", filled(reads.toString(), request));
    List<String> lines = response.substring(response.indexOf('{')).lines().toList();
    for (Counter counter : Counter.values()) {
      int expected = request.kind().counters().contains(counter) ? successes : 0;
      assertThat(counter.in(lines.get(counter.ordinal())))
          .as("%s of %s", counter, request)
          .isEqualTo(counter == Counter.ENTRY ? Math.min(1, expected) : expected);
    }
  }
}
