package io.raftwood.cli.backup;

import com.alibaba.fastjson2.JSONObject;
import io.raftwood.cli.client.ClusterStatus;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.text.ShellWord;
import io.raftwood.server.response.UserResponse;
import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Collectors;

/** The users of a backup's manifest that a cluster lacks. */
record MissingUsers(List<JSONObject> users) {
  private static final String NAME = "name";

  static MissingUsers ask(CommandSession session, Manifest manifest) {
    List<JSONObject> saved = ClusterStatus.objects(manifest.json(), "users");
    if (saved.isEmpty()) {
      return new MissingUsers(saved);
    }
    List<String> present = SavedUsers.present(session).stream().map(UserResponse::name).toList();
    return new MissingUsers(
        saved.stream().filter(user -> !present.contains(user.getString(NAME))).toList());
  }

  /** Prints the commands that create them. */
  void print(PrintWriter out) {
    if (!users.isEmpty()) {
      out.println("create these users again:");
    }
    for (JSONObject user : users) {
      out.println(
          "  raftwood user add "
              + ShellWord.of(user.getString(NAME))
              + option("--role", user, "roles")
              + option("--databases", user, "databases")
              + option("--channels", user, "channels"));
    }
    out.flush();
  }

  private static String option(String name, JSONObject user, String field) {
    if (!user.containsKey(field)) {
      return "";
    }
    String values =
        user.getJSONArray(field).stream().map(String::valueOf).collect(Collectors.joining(","));
    return " " + name + " " + ShellWord.of(values.isEmpty() ? "none" : values);
  }
}
