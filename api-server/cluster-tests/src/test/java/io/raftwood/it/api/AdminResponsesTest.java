package io.raftwood.it.api;

import com.alibaba.fastjson2.JSON;
import io.raftwood.it.Cluster;
import io.raftwood.it.OnSharedCluster;
import io.raftwood.it.PlainHttp;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The admin API's responses are those that {@code /openapi.json} declares. */
@OnSharedCluster
@Tag("cluster")
class AdminResponsesTest {
  private final PlainHttp http;

  AdminResponsesTest(Cluster cluster) {
    http = new PlainHttp(cluster);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/health",
        "/admin/status",
        "/admin/nodes",
        "/admin/groups",
        "/admin/growth",
        "/admin/healing",
        "/admin/json"
      })
  void respondsAsDeclared(String path) throws IOException {
    OpenApiDocument api = new OpenApiDocument(JSON.parseObject(get("/openapi.json")));

    api.check(path, JSON.parse(get(path)), api.response(path));
  }

  private String get(String path) throws IOException {
    return http.ask(0, "GET", path, "", "").text();
  }
}
