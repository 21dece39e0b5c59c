package io.raftwood.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.fixtures.TestCertificates;
import io.raftwood.server.http.RunningEndpoint;
import io.raftwood.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands and a node that speaks HTTPS beside plain HTTP. */
class HttpsCommandsTest {
  private static final TlsFiles ANNA = TestCertificates.client("anna");
  private static final String CA = ANNA.ca().toString();

  @TempDir private Path dir;
  private RunningEndpoint node;
  private String url;

  @BeforeEach
  void start() throws IOException {
    node = RunningEndpoint.encrypted(dir);
    url = "https://" + node.address();
    Path password = Files.writeString(dir.resolve("password"), "secret");
    CliRun first = run("user add anna --new-password-file " + password + " -e " + url, "--ca", CA);
    assertThat(first.err()).isEmpty();
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private static CliRun run(String words, String... more) {
    return in(Map.of(), words, more);
  }

  private static CliRun in(Map<String, String> environment, String words, String... more) {
    String[] args =
        Stream.concat(Stream.of(words.split(" ")), Stream.of(more)).toArray(String[]::new);
    return CliRun.with(config -> 0, environment, args);
  }

  private String[] asAnna(String endpoint) {
    List<String> options = new ArrayList<>(List.of("-e", endpoint, "--ca", CA));
    options.addAll(List.of("--cert", ANNA.certificate().toString()));
    options.addAll(List.of("--key", ANNA.key().toString()));
    return options.toArray(String[]::new);
  }

  @Test
  void aCertificateTakesThePlaceOfAPassword() {
    assertThat(run("kv put a hello", asAnna(url)).err()).isEmpty();
    assertThat(run("kv get a", asAnna(url)).out()).isEqualTo("hello");
    assertThat(run("kv get a --user anna", asAnna(url)).out()).isEqualTo("hello");
    assertThat(run("admin status", asAnna(url)).out()).contains("NODE");
    assertThat(run("kv get a", "-e", url, "--ca", CA).err()).contains("unauthorized", "--cert");
    assertThat(run("kv get a --user bob", asAnna(url)).err()).contains("no password");
  }

  @Test
  void aCertificateNeedsNoFileOfItsAuthority() {
    CliRun run =
        run("kv get a -e " + url + " --cert " + ANNA.certificate() + " --key " + ANNA.key());
    assertThat(run.err())
        .contains("the node's certificate was not issued by a CA that this machine trusts");
  }

  @Test
  void anAdminWithACertificateAddsUsers() throws IOException {
    Path password = Files.writeString(dir.resolve("of-bob"), "another");
    String add = "user add bob --role read --new-password-file " + password;
    assertThat(run(add, asAnna(url)).err()).isEmpty();
    Path more = Files.writeString(dir.resolve("htpasswd"), "carl:one\ndora:two\n");
    assertThat(run("user import-htpasswd " + more, asAnna(url)).err()).isEmpty();
    assertThat(run("user list", asAnna(url)).out()).contains("bob", "carl", "dora");
  }

  @Test
  void aFileHoldsWhatNobodyWantsToTypeTwice() throws IOException {
    Path home = Files.createDirectories(dir.resolve(".config/raftwood"));
    Files.copy(ANNA.ca(), home.resolve("ca.crt"));
    Path file =
        Files.writeString(
            home.resolve("client.yaml"),
            "endpoints: [%s]\nca: ca.crt\ncert: %s\nkey: %s\n"
                .formatted(url, ANNA.certificate(), ANNA.key()));
    Map<String, String> atHome = Map.of("HOME", dir.toString());
    assertThat(in(atHome, "kv put a hello").err()).isEmpty();
    assertThat(run("kv get a --client-config " + file).out()).isEqualTo("hello");
    assertThat(in(Map.of("RAFTWOOD_CLIENT_CONFIG", file.toString()), "kv get a").out())
        .isEqualTo("hello");
    assertThat(in(atHome, "kv get a -e 127.0.0.1:1").err())
        .as("what is given counts")
        .contains("127.0.0.1:1");
    Files.writeString(file, "endpoint: " + url);
    CliRun wrong = in(atHome, "kv get a");
    assertThat(wrong.exitCode()).isEqualTo(2);
    assertThat(wrong.err()).contains("client.yaml:1: unknown key 'endpoint'");
    assertThat(run("kv get a --client-config " + dir.resolve("none")).exitCode()).isEqualTo(2);
  }

  @Test
  void whoSpeaksTheOtherProtocolIsToldWhatToDo() {
    for (String command : List.of("kv put a 1", "admin status")) {
      assertThat(run(command, "-e", node.address()).err())
          .as(command)
          .contains("the node speaks HTTPS; use " + url, "--ca FILE")
          .doesNotContain("may have");
      assertThat(run(command, "--ca", CA, "-e", "https://" + node.plainAddress()).err())
          .as(command)
          .contains("the node speaks plain HTTP; use http://" + node.plainAddress())
          .doesNotContain("may have");
    }
  }

  @Test
  void aNodeThatIsNotTrustedGetsNothing() {
    String other = TestCertificates.nodeOfOtherCluster("n1").ca().toString();
    for (String command : List.of("kv put a 1", "admin status")) {
      assertThat(run(command, "-e", url, "--ca", other).err())
          .as(command)
          .contains("not issued by the CA in --ca");
      assertThat(run(command, "-e", url).err()).as(command).contains("with --ca FILE");
    }
    CliRun missing = run("kv get a", "-e", url, "--ca", dir.resolve("none").toString());
    assertThat(missing.exitCode()).isEqualTo(2);
    assertThat(missing.err()).contains("there is no such file");
  }
}
