package io.raftwood.cli.backup;

import com.alibaba.fastjson2.JSONObject;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.client.ResponseBody;
import io.raftwood.cli.client.Target;
import io.raftwood.cli.command.Gaps;
import io.raftwood.client.transport.Retry;
import io.raftwood.server.response.DatabasesResponse;
import java.util.List;
import java.util.Optional;

/** The size limits of a cluster's databases. Methods throw {@link CommandFailedException}. */
public record DatabaseLimits(CommandSession session) {
  static final String PATH = "/admin/databases/limit";

  /** The databases that are in use, limited or pinned. */
  public DatabasesResponse listing() {
    String body = session.send(ApiRequest.read("/admin/databases", Target.CLUSTER)).text();
    return ResponseBody.read(body, DatabasesResponse.class);
  }

  /** The limit of each database that has one. */
  public List<Limit> all() {
    return listing().databases().stream()
        .filter(one -> one.limit() > 0)
        .map(one -> new Limit(one.database(), one.limit(), one.policy()))
        .toList();
  }

  /** The same, or {@code only} that of one database. */
  public List<Limit> of(Optional<Integer> only) {
    return all().stream()
        .filter(limit -> only.isEmpty() || only.get() == limit.database())
        .toList();
  }

  /** Sets {@code limit}, or adds the cluster's refusal to {@code gaps}. */
  public boolean set(Limit limit, boolean force, Gaps gaps) {
    ApiRequest request =
        ApiRequest.post(PATH, Target.CLUSTER, Retry.SEQUENTIAL)
            .with("database", limit.database())
            .with("limit", limit.bytes())
            .with("policy", limit.policy())
            .with("force", String.valueOf(force));
    return new SavedSettings(session).change(request, limit.label(), gaps);
  }

  /** The limit of one database. */
  public record Limit(int database, long bytes, String policy) {
    /** Reads {@link #json}. */
    public static Limit of(JSONObject json) {
      return new Limit(
          json.getIntValue("database"), json.getLongValue("limit"), json.getString("policy"));
    }

    /** As a manifest has it. */
    public JSONObject json() {
      return JSONObject.of("database", database, "limit", bytes, "policy", policy);
    }

    public String label() {
      return "the limit of database %s (%s bytes, %s)".formatted(database, bytes, policy);
    }
  }
}
