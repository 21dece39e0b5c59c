package io.raftwood.cli.kv;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.cli.CliRun;
import io.raftwood.cli.RaftwoodMain;
import io.raftwood.cli.command.StandardStreams;
import io.raftwood.cli.node.CliContext;
import io.raftwood.server.http.RunningEndpoint;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code raftwood kv} where answers are many. */
class KvListingTest {
  private RunningEndpoint node;

  @BeforeEach
  void start() throws IOException {
    node = RunningEndpoint.start();
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void keysWalksAllPages() throws IOException {
    for (int at = 0; at < 2100; at++) {
      send("/put?key=user:" + at + "&val=v" + at);
    }
    send("/put?key=other&val=x");
    List<String> keys = raw("keys --prefix user:");
    assertThat(keys).hasSize(2100);
    assertThat(new TreeSet<>(keys)).hasSize(2100).contains("user:0\t1", "user:2099\t1");
    assertThat(raw("keys")).hasSize(2101).contains("other\t1");
    assertThat(raw("keys --limit 1500")).hasSize(1500);
    assertThat(raw("keys --prefix user:209 --values")).hasSize(11).contains("user:2091\t1\tv2091");
    assertThat(raw("keys --prefix none")).isEmpty();
    assertThat(raw("keys --values --limit 250")).hasSize(250);
  }

  @Test
  void aRecordIsALineOfJson() {
    kv("put --encoding hex 00ff 0aff");
    kv("put text", "line\nfeed \"quoted\" \u0001");
    List<JSONObject> objects =
        kv("keys --values -o json").out().lines().map(JSON::parseObject).toList();
    assertThat(objects).hasSize(2);
    JSONObject binary =
        objects.stream().filter(one -> one.containsKey("keyBase64")).findFirst().orElseThrow();
    assertThat(Base64.getDecoder().decode(binary.getString("valueBase64")))
        .containsExactly('\n', 0xff);
    JSONObject text =
        objects.stream()
            .filter(one -> "text".equals(one.getString("key")))
            .findFirst()
            .orElseThrow();
    assertThat(text.getString("value")).isEqualTo("line\nfeed \"quoted\" \u0001");
    assertThat(text.getLongValue("version")).isEqualTo(1);
  }

  @Test
  void fieldsAndMembersAreListed() {
    kv("hash set h a 1");
    kv("hash set h ab 2");
    kv("set add s x");
    assertThat(raw("hash list h --prefix ab --values")).containsExactly("ab\t1\t2");
    assertThat(raw("hash list h")).containsExactlyInAnyOrder("a\t1", "ab\t1");
    assertThat(raw("set list s")).containsExactly("x\t1");
    assertThat(raw("set list none")).isEmpty();
    assertThat(kv("set list s -o table").out().lines().map(line -> line.replaceAll(" +", " ")))
        .containsExactly("MEMBER VERSION", "x 1");
  }

  @Test
  void namesComeInOrderFromOneToAnother() throws IOException {
    for (int at = 10; at < 30; at++) {
      send("/put?key=k" + at + "&val=v" + at);
    }
    kv("hash set h b 2");
    kv("hash set h a 1");
    assertThat(raw("keys --from k12 --to k15")).containsExactly("k12\t1", "k13\t1", "k14\t1");
    assertThat(raw("range --prefix k1 --from k18 --reverse"))
        .containsExactly("k19\t1\tv19", "k18\t1\tv18");
    assertThat(raw("keys --prefix k2 --count")).containsExactly("10");
    assertThat(raw("keys --reverse --limit 1")).containsExactly("k29\t1");
    assertThat(raw("hash list h --values")).containsExactly("a\t1\t1", "b\t1\t2");
    assertThat(kv("keys --from b --to a").exitCode()).isEqualTo(1);
    assertThat(kv("keys --from b --to a").err()).contains("does not accept from");
  }

  @Test
  void whatBeginsAlikeIsDeletedAfterAQuestion() throws IOException {
    for (int at = 0; at < 600; at++) {
      send("/put?key=s:" + at + "&val=v");
    }
    kv("put other x");
    CliRun refused = responded("no\n", "del --prefix s:");
    assertThat(refused.exitCode()).isEqualTo(1);
    assertThat(refused.err()).contains("600 keys that begin with 's:'", "nothing was deleted");
    assertThat(responded("", "del --prefix s:").exitCode()).isEqualTo(1);
    assertThat(raw("keys --count")).containsExactly("601");
    assertThat(responded("yes\n", "del --prefix s: -o json").out())
        .isEqualTo("{\"deleted\":600}\n");
    assertThat(raw("del --prefix s:")).containsExactly("0");
    assertThat(raw("keys")).containsExactly("other\t1");
    for (String usage :
        List.of("del", "del a --prefix s:", "del --prefix s: --ver 1", "hash del h f --prefix f")) {
      assertThat(kv(usage).exitCode()).as(usage).isEqualTo(2);
    }
  }

  @Test
  void aRangeOrAWholeTableIsDeleted() {
    List.of("put a 1", "put b 1", "put c 1", "hash set h a 1", "hash set h b 1", "set add s a")
        .forEach(this::kv);
    assertThat(responded("y\n", "del --from b --to c").err())
        .contains("1 keys from 'b' before 'c'");
    assertThat(raw("keys")).containsExactly("a\t1", "c\t1");
    for (String usage :
        List.of(
            "hash del h --all --to b",
            "hash del h a --all",
            "hash del h --yes",
            "del --to b --objects")) {
      assertThat(kv(usage).exitCode()).as(usage).isEqualTo(2);
    }
    assertThat(kv("hash del h --yes --from", "").exitCode()).isEqualTo(2);
    assertThat(kv("set remove h --all --yes").err()).contains("another kind");
    assertThat(raw("hash del h --all --yes")).containsExactly("2");
    assertThat(raw("hash del h --all --yes")).containsExactly("0");
    assertThat(raw("del --all --yes")).containsExactly("2");
    assertThat(raw("set list s")).containsExactly("a\t1");
  }

  @Test
  void eachKindOfRecordExpiresAndPersists() {
    List.of("put k 1", "hash set h k 1", "set add s k", "zset add z k 1").forEach(this::kv);
    for (String command : List.of("%s k", "hash %s h k", "set %s s k", "zset %s z k")) {
      String expire = command.formatted("expire");
      assertThat(kv(command.formatted("persist")).err()).contains("no time to live");
      assertThat(raw(expire + " 90d --ver 1")).containsExactly("2");
      assertThat(raw(expire + " 1s --if-none")).containsExactly("2");
      assertThat(kv(expire + " 1s --ver 1").exitCode()).isEqualTo(5);
      assertThat(kv(expire + "x 1s").exitCode()).isEqualTo(7);
      assertThat(raw(command.formatted("persist"))).containsExactly("3");
    }
  }

  @Test
  void theHighestScoresComeFirstInReverse() {
    List.of("zset add z a 1", "zset add z b 2", "zset add z c 3").forEach(this::kv);
    assertThat(raw("zset range z --rank 0:2 --reverse")).containsExactly("3\t1\tc", "2\t1\tb");
    assertThat(raw("zset range z --score 1:2 --reverse")).containsExactly("2\t1\tb", "1\t1\ta");
    assertThat(raw("zset rank z a")).containsExactly("0");
    assertThat(raw("zset rank z a --reverse")).containsExactly("2");
    assertThat(kv("zset rank z none").exitCode()).isEqualTo(7);
  }

  @Test
  void recordsOfTablesThatBeginAlikeAreDeletedToo() {
    kv("hash set h ab 1");
    kv("hash set h b 1");
    kv("set add s ab");
    kv("zset add z ab 1");
    assertThat(responded("y\n", "hash del h --prefix a").err()).contains("1 fields of 'h'");
    assertThat(raw("hash list h")).containsExactly("b\t1");
    assertThat(kv("set remove s --prefix a --file one.txt --yes").exitCode()).isEqualTo(2);
    assertThat(raw("set remove s --prefix a --yes")).containsExactly("1");
    assertThat(raw("set list s")).isEmpty();
    assertThat(raw("zset remove z --prefix a --yes")).containsExactly("1");
    assertThat(raw("stat --tables")).hasSize(6);
  }

  private CliRun responded(String input, String line) {
    List<String> all = new ArrayList<>(List.of("kv"));
    all.addAll(List.of(line.split(" ")));
    all.addAll(List.of("-e", node.address()));
    return CliRun.withInput(input.getBytes(StandardCharsets.UTF_8), all.toArray(String[]::new));
  }

  @Test
  void rangesGoByRankAndByScore() throws IOException {
    for (int at = 0; at < 1200; at++) {
      send("/zadd?tb=z&score=" + (at - 600) + "&key=m" + at);
    }
    assertThat(raw("zset range z --rank 0:2")).containsExactly("-600\t1\tm0", "-599\t1\tm1");
    assertThat(raw("zset range z --rank 1198:50")).hasSize(2);
    assertThat(raw("zset range z --rank 0:5000")).hasSize(1200);
    assertThat(raw("zset range z --rank 5:0")).isEmpty();
    assertThat(raw("zset range z --score -2:1"))
        .containsExactly("-2\t1\tm598", "-1\t1\tm599", "0\t1\tm600", "1\t1\tm601");
    assertThat(raw("zset range z --score -9999:9999 --limit 1100")).hasSize(1100);
    JSONObject first =
        JSON.parseObject(
            kv("zset range z --rank 0:1 -o json").out().lines().findFirst().orElseThrow());
    assertThat(first.getLongValue("score")).isEqualTo(-600);
    assertThat(first.getString("member")).isEqualTo("m0");
  }

  @Test
  void figuresComeFromEveryNode() {
    kv("put key value");
    kv("hash set h f v");
    kv("set add s m");
    assertThat(raw("stat"))
        .containsExactly(
            "0\t-\tkeys\t1\t8\t1024",
            "0\t-\thashes\t1\t2\t1024",
            "1\t-\tkeys\t1\t8\t1024",
            "1\t-\thashes\t1\t2\t1024");
    assertThat(raw("stat s")).containsExactly("0\ts\tset\t1\t-\t-", "1\ts\tset\t1\t-\t-");
    assertThat(raw("stat --tables")).hasSize(8).contains("1\th\thash\t1\t2\t1024");
    JSONObject set = JSON.parseObject(kv("stat s -o json").out().lines().findFirst().orElseThrow());
    assertThat(set.getLong("count")).isEqualTo(1);
    assertThat(set.getLong("size")).isNull();

    node.stop("n2");
    CliRun part = kv("stat");
    assertThat(part.exitCode()).isEqualTo(3);
    assertThat(part.out().lines()).hasSize(2);
    assertThat(part.err()).contains("peer 1 does not respond").contains("raftwood admin status");
  }

  @Test
  void aReaderThatHasSeenEnoughIsNoNews() {
    kv("put k v");
    OutputStream closed =
        new OutputStream() {
          @Override
          public void write(int b) throws IOException {
            throw new IOException("Broken pipe");
          }
        };
    StringWriter err = new StringWriter();
    CliContext context =
        new CliContext(
            config -> 0,
            CliRun::fakeNodes,
            Map.of(),
            new StandardStreams(InputStream.nullInputStream(), closed, () -> false, () -> false));
    int exitCode =
        new RaftwoodMain(context)
            .execute(
                new PrintWriter(new StringWriter(), true),
                new PrintWriter(err, true),
                "kv",
                "keys",
                "-e",
                node.address());
    assertThat(exitCode).isEqualTo(1);
    assertThat(err.toString()).isEmpty();
  }

  private List<String> raw(String line) {
    CliRun run = kv(line + " -o raw");
    assertThat(run.exitCode()).as("%s: %s", line, run.err()).isZero();
    return run.out().lines().collect(Collectors.toList());
  }

  private CliRun kv(String line, String... more) {
    List<String> all = new ArrayList<>(List.of("kv"));
    all.addAll(List.of(line.split(" ")));
    all.addAll(List.of(more));
    all.addAll(List.of("-e", node.address()));
    return CliRun.of(all.toArray(String[]::new));
  }

  /** Past the command line: quicker. */
  private void send(String target) throws IOException {
    URI uri = URI.create("http://" + node.address() + target);
    HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
    assertThat(connection.getResponseCode()).isEqualTo(200);
    try (InputStream in = connection.getInputStream()) {
      assertThat(new String(in.readAllBytes(), StandardCharsets.UTF_8)).isEmpty();
    }
  }
}
