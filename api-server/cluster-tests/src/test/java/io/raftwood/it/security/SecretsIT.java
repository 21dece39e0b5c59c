package io.raftwood.it.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.fixtures.TestCertificates;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.ProcessCluster;
import io.raftwood.tls.PemFile;
import io.raftwood.tls.TlsFiles;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.PrivateKey;
import java.security.interfaces.ECPrivateKey;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Passwords that a node, its clients and its environment know are found nowhere else, nor is the
 * node's private key.
 */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class SecretsIT {
  private static final String RIGHT = "planted-right";
  private static final String CHANGED = "planted-changed";
  private static final String WRONG = "planted-wrong";
  private static final String VARIABLE = "planted-variable";
  private static final TlsFiles CERTIFICATE = TestCertificates.node("n1");
  private static final int HTTPS_PORT = FreePorts.take(1).get(0);
  private static final int REDIS_PORT = FreePorts.take(1).get(0);

  /** A node that logs all it can and takes every request for a slow one. */
  private static final ClusterSpec SPEC =
      new ClusterSpec(1, 1, Map.of(), Map.of(0, Map.of("RAFTWOOD_PASSWORD", VARIABLE)), false)
          .with("auth.enabled", "true")
          .with("auth.iterations", "1000")
          .with("log.level", "trace")
          .with("log.slow-requests", "1ms")
          .with("https.port", Integer.toString(HTTPS_PORT))
          .with("redis.port", Integer.toString(REDIS_PORT))
          .with("tls.ca", CERTIFICATE.ca().toString())
          .with("tls.certificate", CERTIFICATE.certificate().toString())
          .with("tls.key", CERTIFICATE.key().toString());

  @TempDir Path directory;

  @Test
  void plantedSecretsAreNotFound() throws Exception {
    try (ProcessCluster cluster = ProcessCluster.start(SPEC, directory)) {
      PlainHttp http = new PlainHttp(cluster);
      use(http);
      Path passwordFile = Files.writeString(directory.resolve("password"), CHANGED + "\n");
      String as = " --user al --password-file " + passwordFile;
      CommandsHere commands = new CommandsHere(cluster);
      Path backup = directory.resolve("all.backup");
      Map<String, String> places = new LinkedHashMap<>();
      places.put("backup save", commands.run("backup save " + backup + as).ok());
      Path export = directory.resolve("all.jsonl");
      places.put("export", commands.run("export " + export + as).ok());
      for (Path file : List.of(backup, export)) {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
            .isEqualTo("rw-------");
      }
      places.put("backup inspect", commands.run("backup inspect " + backup).ok());
      places.put("the backup", text(backup));
      places.put("user list", commands.run("user list" + as).ok());
      String encrypted = " -e https://127.0.0.1:" + HTTPS_PORT + " --ca " + CERTIFICATE.ca();
      places.put("admin status", commands.run("admin status" + as + encrypted).ok());
      places.put("a refused login", commands.run("kv get k --user al").err());
      String config = " --config " + cluster.node(0).config();
      places.put("config print", commands.run("config print --origin" + config).ok());
      for (String page : List.of("config", "status", "users", "slowlog", "log-levels")) {
        places.put(page, get(http, "/admin/" + page));
      }
      places.put("metrics", get(http, "/metrics"));
      places.put("arguments", text(Path.of("/proc/" + cluster.process(0).pid() + "/cmdline")));
      cluster.stop(0);
      places.put("the log", text(cluster.node(0).log()));
      places.putAll(files(cluster.node(0).data()));
      // What is searched does tell of the requests that the secrets were in.
      assertThat(places.get("slowlog")).contains("/admin/users/put?name=al");
      assertThat(places.get("the log")).contains("TRACE", "slow request");
      assertThat(places.get("the backup")).contains("value-in-the-clear");
      assertThat(found("the key's own file", text(CERTIFICATE.key()))).isNotEmpty();
      List<String> found = new ArrayList<>();
      places.forEach((place, text) -> found.addAll(found(place, text)));
      assertThat(found).isEmpty();
    }
  }

  /** Each secret is used in every way in which one can be. */
  private static void use(PlainHttp http) throws IOException, InterruptedException {
    String all = "name=al&roles=read,write,admin";
    assertThat(http.addFirstUser(all, RIGHT)).isEqualTo(200);
    assertThat(http.status(0, "GET", "/put?key=k&val=value-in-the-clear", "al:" + RIGHT, ""))
        .isEqualTo(200);
    String change = "/admin/users/put?name=al&rule=password";
    assertThat(http.status(0, "POST", change, "al:" + WRONG, WRONG)).isEqualTo(401);
    assertThat(http.status(0, "POST", change, "al:" + RIGHT, CHANGED)).isEqualTo(200);
    assertThat(http.status(0, "GET", "/get?key=k", "al:" + CHANGED, "")).isEqualTo(200);
    useRedis();
  }

  private static void useRedis() throws IOException {
    try (RespClient client = new RespClient(REDIS_PORT)) {
      assertThat(client.ask("AUTH", "al", WRONG)).startsWith("-WRONGPASS ");
      assertThat(client.ask("AUHT", "al", RIGHT)).as("mistyped").startsWith("-ERR unknown");
      assertThat(client.ask("HELLO", "3", "AUTH", "al", CHANGED)).contains("server");
      assertThat(client.ask("CLIENT", "LIST")).contains("user=al");
    }
  }

  private static String get(PlainHttp http, String target)
      throws IOException, InterruptedException {
    var response = http.ask(0, "GET", target, "al:" + CHANGED, "");
    assertThat(response.status()).as(target).isEqualTo(200);
    return new String(response.body(), StandardCharsets.ISO_8859_1);
  }

  private static String text(Path file) throws IOException {
    return new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
  }

  private static Map<String, String> files(Path directory) throws IOException {
    Map<String, String> texts = new LinkedHashMap<>();
    try (Stream<Path> all = Files.walk(directory)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        texts.put(file.toString(), text(file));
      }
    }
    return texts;
  }

  /** What is there of a secret, or of the header that it was sent in, with what stands before. */
  private static List<String> found(String place, String text) {
    List<String> forms = new ArrayList<>(formsOfKey());
    for (String secret : List.of(RIGHT, CHANGED, WRONG, VARIABLE)) {
      forms.addAll(List.of(secret, basic("al:" + secret)));
    }
    List<String> found = new ArrayList<>();
    for (String form : forms) {
      int at = text.indexOf(form);
      if (at >= 0) {
        found.add(place + ": " + text.substring(Math.max(0, at - 200), at + form.length()));
      }
    }
    return found;
  }

  /** The number that the private key is, as bytes and as text, and the lines of its file. */
  private static List<String> formsOfKey() {
    Path file = CERTIFICATE.certificate();
    PrivateKey key = PemFile.key(CERTIFICATE.key(), PemFile.leafFirst(file).get(0), file);
    BigInteger number = ((ECPrivateKey) key).getS();
    String bytes = new String(number.toByteArray(), StandardCharsets.ISO_8859_1);
    List<String> forms = new ArrayList<>(List.of(bytes, number.toString(), number.toString(16)));
    PemFile.text(key).lines().filter(line -> !line.startsWith("-----")).forEach(forms::add);
    return forms;
  }

  private static String basic(String pair) {
    return Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8));
  }
}
