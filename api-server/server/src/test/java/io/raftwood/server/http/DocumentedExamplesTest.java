package io.raftwood.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.fixtures.Checkout;
import io.raftwood.server.http.RawClient.Response;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Examples of the API's pages are answered as the pages say. */
class DocumentedExamplesTest {
  private static final Path PAGES = Checkout.path("docs/api");
  private static final Pattern EXAMPLE =
      Pattern.compile(
          "(?m)^curl -i (?:-X (\\w+) )?(?:--data-binary '([^']*)' )?"
              + "'http://127\\.0\\.0\\.1:808\\d([^']*)' +# (.*)$");
  private static final Pattern HEADER = Pattern.compile("([A-Z][A-Za-z-]*): (.*)");

  /** Each section begins with an empty store. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "hustdb.md|## Hashes, sets, sorted sets|15",
        "hustdb.md|## The cache|15",
        "hustdb.md|## Changing an expiry|6",
        "range.md|## Deleting a range|6",
        "range.md|## Listings and statistics|15",
        "range.md|# Range scans and listings|10",
        "watch.md|## Long polling|7"
      })
  void examplesAreRespondedAsThePageSays(String name, String title, int atLeast)
      throws IOException {
    String heading = title + "\n";
    String page = Files.readString(PAGES.resolve(name));
    String from = page.substring(page.indexOf(heading) + heading.length());
    String section = from.split("\n## ", 2)[0];
    int played = 0;
    try (TestServer server = new TestServer(TestServer.settings());
        RawClient client = server.connect()) {
      Matcher examples = EXAMPLE.matcher(section);
      while (examples.find()) {
        play(client, examples);
        played++;
      }
    }
    assertThat(played).isEqualTo(section.split("\ncurl ").length - 1).isGreaterThan(atLeast);
  }

  private static void play(RawClient client, Matcher example) throws IOException {
    String method = example.group(1) == null ? "GET" : example.group(1);
    String body = example.group(2) == null ? "" : example.group(2);
    byte[] sent = body.getBytes(StandardCharsets.UTF_8);
    Response response = ask(client, method, example.group(3), sent);
    String[] said = example.group(4).split("; ");
    assertThat(response.status()).as(example.group()).isEqualTo(Integer.parseInt(said[0]));
    String saidBody = "";
    for (int i = 1; i < said.length; i++) {
      Matcher header = HEADER.matcher(said[i]);
      if (header.matches()) {
        assertThat(response.header(header.group(1))).as(example.group()).isEqualTo(header.group(2));
      } else {
        saidBody = said[i];
      }
    }
    boolean unsaid = response.header("Content-Type").equals("text/html");
    String text = unsaid ? saidBody : response.text();
    assertThat(text).as(example.group()).matches(pattern(saidBody));
  }

  /** With the type that curl gives to a body. */
  private static Response ask(RawClient client, String method, String target, byte[] body)
      throws IOException {
    String type = "Content-Type: application/x-www-form-urlencoded";
    client.send(RawClient.head(method, target, type, "Content-Length: " + body.length));
    return client.send(body).read(method.equals("HEAD")).orElseThrow();
  }

  /** Three dots stand for any text. */
  private static Pattern pattern(String said) {
    return Pattern.compile(
        Stream.of(said.split(Pattern.quote("..."), -1))
            .map(Pattern::quote)
            .collect(Collectors.joining(".*")),
        Pattern.DOTALL);
  }
}
