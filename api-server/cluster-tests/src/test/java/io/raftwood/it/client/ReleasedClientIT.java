package io.raftwood.it.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.client.Raftwood;
import io.raftwood.client.Range;
import io.raftwood.fixtures.Checkout;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.fixtures.TestCertificates;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.ProcessCluster;
import io.raftwood.tls.ClientContext;
import io.raftwood.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A Maven project outside the checkout uses the client as a release ships it. */
@Tag("release")
class ReleasedClientIT {
  private static final String PASSWORD = "secret";

  private static final String POM =
      """
      <project xmlns="http://maven.apache.org/POM/4.0.0">
        <modelVersion>4.0.0</modelVersion>
        <groupId>example</groupId>
        <artifactId>shop</artifactId>
        <version>1</version>
        <properties>
          <maven.compiler.release>25</maven.compiler.release>
        </properties>
        <dependencies>%s</dependencies>
      </project>
      """;

  @TempDir private Path directory;

  @Test
  void thePagesExampleRunsWithTlsAndAPassword() throws Exception {
    String version = rootValue("version");
    String name = "raftwood-client-" + version;
    Path released = release("released");
    Path again = release("again");
    for (String suffix : List.of(".jar", ".pom", "-sources.jar", "-javadoc.jar")) {
      assertThat(released.resolve(name + suffix))
          .hasSameBinaryContentAs(again.resolve(name + suffix));
    }

    maven(
        "install:install-file",
        "-Dfile=" + released.resolve(name + ".jar"),
        "-DpomFile=" + released.resolve(name + ".pom"));
    Files.writeString(
        directory.resolve("pom.xml"),
        POM.formatted(JavaPage.block("xml").replace("VERSION", version)));
    Files.writeString(
        Files.createDirectories(directory.resolve("src/main/java")).resolve("Shop.java"),
        JavaPage.block("java"));
    String plugin =
        "org.apache.maven.plugins:maven-dependency-plugin:"
            + rootValue("maven-dependency-plugin.version");
    maven("compile", plugin + ":copy-dependencies");
    assertThat(directory.resolve("target/dependency").toFile().list())
        .containsExactlyInAnyOrder(
            name + ".jar", "fastjson2-" + rootValue("fastjson2.version") + ".jar");

    List<Integer> ports = FreePorts.take(3);
    List<String> command =
        new ArrayList<>(
            List.of(JavaPage.JAVA, "-cp", "target/classes:target/dependency/*", "Shop"));
    ports.forEach(port -> command.add("https://127.0.0.1:" + port));
    String ca = TestCertificates.node("n1").ca().toString();
    try (Cluster _ = ProcessCluster.start(secured(ports), directory.resolve("cluster"))) {
      Await.until("the user exists", Cluster.READY_LIMIT, () -> logsIn(ports, ca));
      assertThat(JavaPage.run(directory, Map.of("SHOP_CA", ca, "SHOP_PASSWORD", PASSWORD), command))
          .isEqualTo(JavaPage.block("text"));
      assertThatThrownBy(() ->
              JavaPage.run(directory, Map.of("SHOP_CA", ca, "SHOP_PASSWORD", "wrong"), command))
          .hasMessageContaining("RefusedException")
          .hasMessageContaining("unauthorized");
    }
  }

  private static boolean logsIn(List<Integer> ports, String ca) {
    SSLContext tls = ClientContext.of(Optional.of(Path.of(ca)), Optional.empty(), Optional.empty());
    try (Raftwood client =
        Raftwood.builder("https://127.0.0.1:" + ports.getFirst())
            .tls(tls)
            .user("shop", PASSWORD)
            .build()) {
      return client.database(3).count(Range.all()) == 0;
    }
  }

  private ClusterSpec secured(List<Integer> ports) throws IOException {
    String password = Files.writeString(directory.resolve("password"), PASSWORD).toString();
    ClusterSpec spec =
        ClusterSpec.calm()
            .with("auth.enabled", "true")
            .with("auth.iterations", "1000")
            .with("auth.admin-password-file", password)
            .with("auth.app-user", "shop")
            .with("auth.app-password-file", password);
    for (int node = 0; node < ports.size(); node++) {
      TlsFiles files = TestCertificates.node("n" + (node + 1));
      spec =
          spec.withEnvironment(
              node,
              Map.of(
                  "RAFTWOOD_TLS_CA", files.ca().toString(),
                  "RAFTWOOD_TLS_CERTIFICATE", files.certificate().toString(),
                  "RAFTWOOD_TLS_KEY", files.key().toString(),
                  "RAFTWOOD_HTTPS_PORT", ports.get(node).toString()));
    }
    return spec;
  }

  private Path release(String name) throws Exception {
    Path target = directory.resolve(name);
    JavaPage.run(
        directory,
        Map.of("RAFTWOOD_DIST_TARGET", target.toString()),
        List.of(Checkout.path("deploy/dist/client").toString()));
    return target;
  }

  /** It only reads the user's local repository, where a copy of the client would go stale. */
  private void maven(String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of(Checkout.path("mvnw").toString(), "-B", "-q"));
    command.add("-Dmaven.repo.local=" + directory.resolve("repository"));
    command.add(
        "-Dmaven.repo.local.tail=" + Path.of(System.getProperty("user.home"), ".m2", "repository"));
    command.addAll(List.of(arguments));
    JavaPage.run(directory, Map.of("MAVEN_OPTS", "-XX:TieredStopAtLevel=1"), command);
  }

  private static String rootValue(String element) throws IOException {
    Matcher value =
        Pattern.compile("<" + element + ">(.+)</")
            .matcher(Files.readString(Checkout.path("pom.xml")));
    assertThat(value.find()).as(element).isTrue();
    return value.group(1);
  }
}
