package io.raftwood.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.command.UsersCommand;
import io.raftwood.cluster.command.UsersCommand.UserRule;
import io.raftwood.cluster.user.PasswordHash;
import io.raftwood.cluster.user.Role;
import io.raftwood.server.client.access.CredentialCheckTest;
import io.raftwood.server.client.settings.AccessSettings;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What a user without the role {@code admin} can learn of the cluster and of itself. */
class ReaderEndpointsTest {
  private static final Bytes SALT = Bytes.utf8("saltsaltsaltsalt");

  @Test
  void healthSaysHowManyNodesMayFail() throws IOException {
    try (TestServer server = new TestServer(TestServer.settings())) {
      JSONObject health = JSON.parseObject(server.ask("GET", "/health").text());
      assertThat(health.getString("summary")).isEqualTo("No node may fail: data-0 is on n1 only.");
      assertThat(health.getIntValue("mayFail")).isZero();
      assertThat(health.getString("node")).isEqualTo("n1");
      JSONObject node = health.getJSONArray("nodes").getJSONObject(0);
      assertThat(node.getString("state")).isEqualTo("up");
      assertThat(node.getJSONArray("leads")).containsExactly("data-0");
      server.admin.joined(false);
      assertThat(server.ask("GET", "/health").header("Error")).isEqualTo("not-ready");
    }
  }

  @Test
  void withoutPasswordsEverybodyMayDoEverything() throws IOException {
    try (TestServer server = new TestServer(TestServer.settings())) {
      assertThat(server.ask("GET", "/whoami").text())
          .isEqualTo("{\"authentication\":false,\"roles\":[\"read\",\"write\",\"admin\"]}\n");
    }
  }

  @Test
  void usersLearnTheirRolesAndReadersTheHealth() throws IOException {
    AccessSettings access = new AccessSettings(true, 1_000, Optional.empty());
    try (TestServer server = new TestServer(TestServer.settings().with(access))) {
      PasswordHash hash = PasswordHash.of(Bytes.utf8("secret"), 1_000, SALT);
      server.admin.meta().propose(new UsersCommand.PutUser(UserRule.ANY, "root", Role.FULL, hash));
      server
          .admin
          .meta()
          .propose(new UsersCommand.PutUser(UserRule.ANY, "ann", Set.of(Role.READ), hash));
      String ann = "Authorization: " + CredentialCheckTest.basic("ann:secret");
      assertThat(server.ask("GET", "/whoami").status()).isEqualTo(401);
      assertThat(server.ask("GET", "/whoami", ann).text())
          .isEqualTo("{\"authentication\":true,\"user\":\"ann\",\"roles\":[\"read\"]}\n");
      assertThat(server.ask("GET", "/health", ann).status()).isEqualTo(200);
      assertThat(server.ask("GET", "/admin/status", ann).status()).isEqualTo(403);
    }
  }
}
