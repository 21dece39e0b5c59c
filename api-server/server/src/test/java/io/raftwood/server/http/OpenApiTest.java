package io.raftwood.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.kv.KvLimits;
import io.raftwood.server.http.call.Route;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The description of the API names every route as it is, and nothing else. */
class OpenApiTest {
  private static final Pattern REFERENCE = Pattern.compile("\"#/([^\"]+)\"");

  @Test
  void describesTheRoutes() throws IOException {
    try (TestServer server = new TestServer(TestServer.settings())) {
      String text = server.ask("GET", "/openapi.json").text();
      Map<String, String> served = new TreeMap<>();
      Map<String, String> described = new TreeMap<>();
      JSONObject paths = JSON.parseObject(text).getJSONObject("paths");
      for (Route route : server.endpoint.routes().plain().all()) {
        if (!route.path().startsWith("/console/")) {
          served.put(route.path(), served(route));
        }
      }
      for (String path : paths.keySet()) {
        boolean anyMethod = served.getOrDefault(path, "").startsWith("any");
        described.put(path, described(paths.getJSONObject(path), anyMethod));
      }
      assertThat(described).isEqualTo(served);
      everyReferenceLeadsSomewhere(text);
    }
  }

  @Test
  void namesThePathsThatADatabaseServes() throws IOException {
    try (TestServer server = new TestServer(TestServer.settings())) {
      JSONObject whole = JSON.parseObject(server.ask("GET", "/openapi.json").text());
      JSONObject databases = whole.getJSONArray("servers").getJSONObject(1);
      List<String> paths = databases.getList("x-paths", String.class);
      List<String> numbers =
          databases
              .getJSONObject("variables")
              .getJSONObject("database")
              .getList("enum", String.class);

      assertThat(databases.getString("url")).isEqualTo("/db/{database}");
      assertThat(paths).isSubsetOf(whole.getJSONObject("paths").keySet());
      assertThat(numbers).hasSize(KvLimits.DATABASES).doesNotHaveDuplicates();
      for (String number : numbers) {
        assertThat(server.endpoint.routes().in(Integer.parseInt(number)).all())
            .as("database %s", number)
            .map(Route::path)
            .containsExactlyInAnyOrderElementsOf(paths);
      }
    }
  }

  private static String served(Route route) {
    String method = route.method().isEmpty() ? "any" : route.method().toLowerCase(Locale.ROOT);
    String access =
        switch (route.access()) {
          case READ_ANYWHERE -> "READ";
          case FIRST_USER -> "ADMIN";
          default -> route.access().name();
        };
    String body = route.takesBody() ? " with a body" : "";
    return method + " " + access.toLowerCase(Locale.ROOT) + body;
  }

  private static String described(JSONObject methods, boolean anyMethod) {
    String method = anyMethod ? "any" : String.join(" ", methods.keySet());
    JSONObject last = methods.getJSONObject(methods.keySet().stream().reduce((a, b) -> b).get());
    boolean body = last.containsKey("requestBody");
    return method + " " + last.getString("x-role") + (body ? " with a body" : "");
  }

  private static void everyReferenceLeadsSomewhere(String text) {
    JSONObject whole = JSON.parseObject(text);
    Matcher references = REFERENCE.matcher(text);
    while (references.find()) {
      JSONObject place = whole;
      for (String step : references.group(1).split("/")) {
        place = place.getJSONObject(step);
        assertThat(place).as(references.group()).isNotNull();
      }
    }
  }
}
