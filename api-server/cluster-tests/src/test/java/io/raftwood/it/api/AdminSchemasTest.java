package io.raftwood.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.Checkout;
import io.raftwood.fixtures.GeneratedPage;
import io.raftwood.json.RecordJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The schemas and the page of the admin API are those of its records, and the records are those of
 * the last release, as {@code api-server/test/former/record-responses} recorded its responses.
 */
class AdminSchemasTest {
  private static final String DOCUMENT =
      "api-server/server/src/main/resources/io/raftwood/server/http/console/openapi.json";
  private static final Path RECORDINGS =
      Checkout.path("api-server/cli/src/test/resources/io/raftwood/cli/admin/former/f0170776");

  private static ResponseSchemas schemas;
  private static OpenApiDocument api;

  @BeforeAll
  static void generate() throws Exception {
    schemas = new ResponseSchemas(Files.readString(Checkout.path(DOCUMENT)));
    api = schemas.document();
  }

  @Test
  void theDocumentHasTheSchemasOfTheRecords() throws IOException {
    GeneratedPage.assertCurrent(DOCUMENT, schemas.text());
  }

  @Test
  void thePageIsThatOfTheDocument() throws IOException {
    GeneratedPage.assertCurrent("docs/reference/admin-api.md", AdminApiPage.of(api));
  }

  @Test
  void everyMemberIsDescribed() {
    assertThat(schemas.undescribed()).as("members without a description in openapi.json").isEmpty();
  }

  /** The schema of a record that is gone would otherwise stay. */
  @Test
  void everySchemaIsUsed() {
    String text = schemas.text();
    assertThat(api.at(api.root(), "components", "schemas").keySet())
        .allMatch(name -> text.contains("\"#/components/schemas/" + name + "\""));
  }

  static List<String> recordings() throws IOException {
    try (Stream<Path> files = Files.walk(RECORDINGS)) {
      return files
          .map(file -> RECORDINGS.relativize(file).toString())
          .filter(file -> file.endsWith(".json"))
          .sorted()
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("recordings")
  void aResponseOfTheLastReleaseFitsItsSchemaAndIsWrittenAlike(String file) throws IOException {
    String path = "/" + file.substring(0, file.indexOf('.'));
    String body = Files.readString(RECORDINGS.resolve(file));
    Object json = JSON.parse(body);
    api.check(file, json, api.response(path));

    JSONObject content =
        api.at(api.operation(path), "responses", "200", "content", "application/json");
    Object read = read(json, content.getJSONObject("schema"));
    Bytes written =
        body.lines().count() > 1 ? RecordJson.write(read) : RecordJson.writeCompact(read);
    if (path.equals("/admin/backup/replay")) {
      // That release ordered these members differently in each process.
      assertThat(JSON.parse(written.toUtf8())).isEqualTo(json);
    } else {
      assertThat(written.toUtf8() + "\n").isEqualTo(body);
    }
  }

  /** Reads {@code json} into the records that {@code schema} names. */
  private static Object read(Object json, JSONObject schema) {
    if (schema.containsKey("oneOf")) {
      return read(json, schema.getJSONArray("oneOf").getJSONObject(json instanceof List ? 0 : 1));
    } else if (json instanceof List<?> items) {
      return items.stream().map(item -> read(item, schema.getJSONObject("items"))).toList();
    }
    return schema.containsKey("additionalProperties")
        ? json
        : RecordJson.read(json, schemas.record(schema).orElseThrow());
  }
}
