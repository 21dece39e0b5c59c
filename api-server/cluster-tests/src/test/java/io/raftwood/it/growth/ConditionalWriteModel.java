package io.raftwood.it.growth;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.HustdbClient;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Random writes with conditional headers, whose every outcome it predicts. */
final class ConditionalWriteModel implements AutoCloseable {
  private final HustdbClient client;
  private final Random random;
  private final List<Name> names =
      IntStream.range(0, 4)
          .boxed()
          .flatMap(n ->
              Stream.of("/", "/db/2/")
                  .flatMap(base ->
                      Stream.of(
                          new Name(base + "%s?key=k" + n * 7919, "put", "get", "del"),
                          new Name(base + "%s?tb=h&key=f" + n * 7919, "hset", "hget", "hdel"))))
          .toList();

  /** A record: its value, which is empty while it is absent, and all revisions that it has had. */
  private static final class Name {
    final String put;
    final String get;
    final String del;
    final List<Long> revisions = new ArrayList<>(List.of(0L));
    String value = "";

    Name(String target, String put, String get, String del) {
      this.put = target.formatted(put);
      this.get = target.formatted(get);
      this.del = target.formatted(del);
    }

    long revision() {
      return value.isEmpty() ? 0 : revisions.getLast();
    }
  }

  ConditionalWriteModel(Cluster cluster, long seed) {
    client = cluster.client(0, Duration.ofSeconds(30));
    random = new Random(seed);
  }

  /** The revision in the {@code ETag} of {@code reply}; 0 without one. */
  static long revision(HttpReply reply) {
    return Long.parseLong(reply.header("ETag").orElse("0").replace("\"", ""));
  }

  void run(int writes) throws IOException {
    for (int i = 0; i < writes; i++) {
      Name name = names.get(random.nextInt(names.size()));
      List<HttpReply.Header> headers = new ArrayList<>();
      int which = random.nextInt(5);
      boolean matches = which > 2 || addHeader("If-Match", name, headers);
      boolean excluded = which >= 2 && addHeader("If-None-Match", name, headers);
      String value = random.nextInt(4) == 0 ? "" : "v" + i;
      String target = value.isEmpty() ? name.del : name.put + "&val=" + value;

      HttpReply reply = client.request("POST", target, headers, new byte[0]);

      int ifMet = value.isEmpty() && name.value.isEmpty() ? 404 : 200;
      assertThat(reply.status())
          .as("%s %s", target, headers)
          .isEqualTo(matches && !excluded ? ifMet : 412);
      note(name, value, reply);
    }
  }

  /** Returns whether the header's value matches the record. */
  private boolean addHeader(String header, Name name, List<HttpReply.Header> headers) {
    if (random.nextInt(3) == 0) {
      headers.add(new HttpReply.Header(header, "*"));
      return !name.value.isEmpty();
    }
    int known = name.revisions.size();
    List<Long> tags =
        random
            .ints(random.nextInt(1, 4), Math.max(0, known - 3), known)
            .mapToObj(name.revisions::get)
            .toList();
    headers.add(
        new HttpReply.Header(
            header, tags.stream().map("\"%d\""::formatted).collect(Collectors.joining(", "))));
    return !name.value.isEmpty() && tags.contains(name.revision());
  }

  private void note(Name name, String value, HttpReply reply) throws IOException {
    if (reply.status() == 200) {
      name.value = value;
    }
    if (reply.status() == 200 && !value.isEmpty()) {
      assertThat(revision(reply)).isGreaterThan(name.revisions.getLast());
      name.revisions.add(revision(reply));
    }
    HttpReply read = read(name);
    assertThat(read.text()).isEqualTo(name.value);
    assertThat(List.of(revision(reply), revision(read))).containsOnly(name.revision());
  }

  /** Lets every third record expire. */
  void expireSome() throws IOException {
    List<Name> chosen = names.stream().filter(_ -> random.nextInt(3) == 0).toList();
    for (Name name : chosen) {
      List<HttpReply.Header> always = List.of(new HttpReply.Header("If-None-Match", "\"0\""));
      long revision =
          revision(client.request("POST", name.put + "&val=brief&ttl=1", always, new byte[0]));
      assertThat(revision).isGreaterThan(name.revisions.getLast());
      name.revisions.add(revision);
      name.value = "";
    }
    for (Name name : chosen) {
      Await.until(name.get + " expires", Cluster.READY_LIMIT, () -> read(name).status() == 404);
    }
  }

  private HttpReply read(Name name) throws IOException {
    return client.request("GET", name.get + "&consistency=linearizable", new byte[0]);
  }

  @Override
  public void close() {
    client.close();
  }
}
