package io.raftwood.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.server.http.RawClient.Response;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What a browser loads to show the console. */
class ConsoleFilesTest {
  private static final Pattern PART =
      Pattern.compile("(?:src|href)=\"(/[^\"]+)\"|(?:from |import\\()'\\./([^']+)'");

  /** As they are sent to a browser, with the screens that are loaded on demand. */
  private static final int BYTES_MAX = 100_000;

  private final TestServer server;

  ConsoleFilesTest() throws IOException {
    server = new TestServer(TestServer.settings());
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void everythingIsThereSmallAndFromThisNode() throws IOException {
    Map<String, String> loaded = new LinkedHashMap<>();
    Deque<String> next = new ArrayDeque<>();
    int sent = 0;
    next.add("/console");
    while (!next.isEmpty()) {
      String path = next.remove();
      Response response = server.ask("GET", path);
      assertThat(response.status()).as(path).isEqualTo(200);
      loaded.put(path, response.text());
      Response packed = server.ask("GET", path, "Accept-Encoding: gzip, deflate, br");
      assertThat(packed.header("Content-Encoding")).as(path).isEqualTo("gzip");
      assertThat(new GZIPInputStream(new ByteArrayInputStream(packed.body())))
          .hasBinaryContent(response.body());
      sent += packed.body().length;
      Matcher parts = PART.matcher(response.text());
      while (parts.find()) {
        String part = parts.group(1) == null ? "/console/" + parts.group(2) : parts.group(1);
        if (!loaded.containsKey(part) && !next.contains(part)) {
          next.add(part);
        }
      }
    }
    assertThat(loaded.keySet())
        .contains("/console/console.css", "/console/record.js", "/console/types.js");
    assertThat(sent).isLessThan(BYTES_MAX);
    loaded.forEach((path, text) ->
        assertThat(text.replace("http://www.w3.org/2000/svg", ""))
            .as(path)
            .doesNotContain("//www", "http://", "innerHTML"));
  }

  @Test
  void browsersRunNothingElse() throws IOException {
    Response page = server.ask("GET", "/console");
    assertThat(page.header("Content-Type")).isEqualTo("text/html; charset=utf-8");
    assertThat(page.header("Content-Security-Policy"))
        .startsWith("default-src 'none'; script-src 'self';")
        .contains("frame-ancestors 'none'")
        .doesNotContain("unsafe");
    assertThat(server.ask("GET", "/console/main.js").header("Content-Type"))
        .isEqualTo("text/javascript; charset=utf-8");
  }

  @Test
  void linksOfOtherSitesLeadToTheConsoleAndNoFurther() throws IOException {
    String link = "Sec-Fetch-Site: cross-site";
    assertThat(server.ask("GET", "/console", link).status()).isEqualTo(200);
    assertThat(server.ask("GET", "/health", link).status()).isEqualTo(403);
    assertThat(server.ask("GET", "/whoami", link).status()).isEqualTo(403);
  }
}
