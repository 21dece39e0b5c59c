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
        "/admin/json",
        "/whoami",
        "/metrics/history",
        "/admin/databases",
        "/admin/guard",
        "/admin/hash-tags",
        "/admin/level",
        "/admin/time",
        "/admin/cache",
        "/admin/config",
        "/admin/log-levels",
        "/admin/slowlog",
        "/admin/top",
        "/admin/users",
        "/admin/table",
        "/admin/plan/leader/balance",
        "/admin/backup/status",
        "/admin/backup/history"
      })
  void respondsAsDeclared(String path) throws IOException {
    OpenApiDocument api = new OpenApiDocument(JSON.parseObject(get("/openapi.json")));

    api.check(path, JSON.parse(get(path)), api.response(path));
  }

  private String get(String path) throws IOException {
    return http.ask(0, "GET", path, "", "").text();
  }
}
