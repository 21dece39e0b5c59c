package io.raftwood.it.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The manual's recipe against a mock of a bucket with SSE-KMS, where an ETag is no MD5. */
class BucketRecipeIT {
  private static final String NAME = "raftwood-20260105T021700Z.backup";
  private static final String ETAG = "0123456789abcdef".repeat(2);
  private static final String IN_PARTS =
      "RCLONE_CONFIG_S3_PROVIDER=Minio RCLONE_S3_UPLOAD_CUTOFF=0";

  @TempDir Path home;
  private final Map<String, String> objects = new ConcurrentSkipListMap<>();
  private volatile String corrupted = "";
  private HttpServer bucket;
  private BackupRecipe recipe;

  @BeforeEach
  void start() throws IOException {
    bucket = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
    bucket.createContext("/", this::respond);
    bucket.start();
    recipe = new BackupRecipe(home, bucket.getAddress().getPort());
    Files.writeString(home.resolve("local/" + NAME), "data");
  }

  @AfterEach
  void stop() {
    bucket.stop(0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", IN_PARTS})
  void theBackupComesBackFromBesideOtherFoldersAndFiles(String settings) throws Exception {
    objects.put("staging/", "");
    objects.put("sunday.backup.sha256", "not of the schedule");
    recipe.run(upload(settings));
    assertThat(recipe.run(fetch())).contains(NAME + ": OK");
  }

  @ParameterizedTest
  @ValueSource(strings = {NAME, NAME + ".sha256"})
  void aCorruptedUploadFails(String object) throws Exception {
    corrupted = object;
    assertThat(recipe.run("! (" + upload("") + ")")).contains(object + " differs");
    assertThat(objects).doesNotContainKey(NAME + ".sha256");
  }

  @Test
  void onlyTheClustersOwnBackupsAreDeleted() throws Exception {
    List<String> owners = List.of("", "\n# cluster lost", "\n# cluster own", "\n# cluster own");
    for (int day = 1; day <= owners.size(); day++) {
      objects.put(ofDay(day), "data");
      objects.put(ofDay(day) + ".sha256", "sum  name" + owners.get(day - 1) + "\n");
    }
    recipe.run(upload("BACKUP_CLUSTER=own"));
    assertThat(objects.keySet())
        .filteredOn(name -> !name.endsWith(".sha256"))
        .containsExactly(ofDay(1), ofDay(2), ofDay(4), NAME);
  }

  @Test
  void anEncryptedBackupComesBackAndNothingIsDeleted() throws Exception {
    String vault =
        "set -a\n"
            + recipe
                .block("RCLONE_CONFIG_VAULT_TYPE")
                .replace("OBSCURED", "$(rclone obscure words)");
    String upload =
        upload("BACKUP_CLUSTER=own").replace("s3:backups/production 2", "vault:daily all");
    Files.writeString(home.resolve("local/" + ofDay(1)), "data");

    recipe.run(vault + upload.replace(NAME, ofDay(1)) + "\n" + upload);

    assertThat(objects)
        .hasSize(4)
        .allSatisfy((name, content) -> assertThat(name + content).doesNotContain("backup", "data"));
    assertThat(recipe.run(vault + fetch().replace("s3:backups/production", "vault:daily")))
        .contains(NAME + ": OK");
  }

  private static String ofDay(int day) {
    return NAME.replace("05T", "0" + day + "T");
  }

  @Test
  void nothingIsFetchedWithoutAGoodBackup() throws Exception {
    objects.put(NAME, "a fragment");
    assertThat(recipe.run("! (" + fetch() + ")")).contains("no good backup");
    assertThat(home.resolve(NAME)).doesNotExist();
  }

  private String upload(String settings) {
    return "set -a; . ./s3.env; BACKUP_FILE=local/%s %s %s"
        .formatted(NAME, settings, recipe.uploadCommand());
  }

  private String fetch() {
    return recipe.wayBack("").replaceFirst("raftwood backup restore .*", "");
  }

  private void respond(HttpExchange call) throws IOException {
    String name = call.getRequestURI().getPath().replaceFirst("/backups(/production)?/?", "");
    String sent = new String(call.getRequestBody().readAllBytes(), StandardCharsets.ISO_8859_1);
    String method = call.getRequestMethod();
    String body =
        switch (method) {
          case "PUT" -> {
            objects.put(name, name.equals(corrupted) ? sent.replace('a', 'b') : sent);
            yield "";
          }
          case "DELETE" -> objects.remove(name);
          case "POST" -> "<Result><UploadId>1</UploadId></Result>";
          default -> name.isEmpty() && method.equals("GET") ? listing() : objects.get(name);
        };
    byte[] bytes = Objects.toString(body, "").getBytes(StandardCharsets.ISO_8859_1);
    call.getResponseHeaders().add("ETag", '"' + ETAG + '"');
    call.getResponseHeaders().add("Last-Modified", "Mon, 05 Jan 2026 02:17:00 GMT");
    call.getResponseHeaders().add("Content-Length", Integer.toString(bytes.length));
    boolean bodiless = method.equals("HEAD") || bytes.length == 0;
    call.sendResponseHeaders(body == null ? 404 : 200, bodiless ? -1 : bytes.length);
    if (!bodiless) {
      call.getResponseBody().write(bytes);
    }
    call.close();
  }

  private String listing() {
    return objects.keySet().stream()
        .map(name ->
            name.endsWith("/")
                ? "<CommonPrefixes><Prefix>production/" + name + "</Prefix></CommonPrefixes>"
                : "<Contents><Key>production/%s</Key><Size>%s</Size><ETag>%s</ETag></Contents>"
                    .formatted(name, objects.get(name).length(), ETAG))
        .collect(
            Collectors.joining(
                "", "<ListBucketResult><IsTruncated>false</IsTruncated>", "</ListBucketResult>"));
  }
}
