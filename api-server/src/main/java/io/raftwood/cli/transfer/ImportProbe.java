package io.raftwood.cli.transfer;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.backup.ClusterSummary;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.json.JsonWriter;
import io.raftwood.kv.RecordId;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A call of a batch that asks for something that an import brought: whether it is still there tells
 * whether the target is as the import left it.
 */
final class ImportProbe {
  private static final int NAME_BYTES_MAX = 1024;

  /** An admin may lack the role to read, and learns nothing then. */
  private static final Pattern CONFIRMED =
      Pattern.compile("\\{\"status\":(403|200(?!,\"error\")).*(?<!\"data\":null\\}\\})");

  private ImportProbe() {}

  /** For a record; none if its name is too long to be kept. */
  static Optional<String> of(RecordId id) {
    if (id.name().length() > NAME_BYTES_MAX) {
      return Optional.empty();
    }
    String table = id.table().toUtf8();
    JsonWriter line =
        switch (id.kind()) {
          case KEY -> call("exist").base64("key64", id.name());
          case HASH_FIELD -> call("hexist").put("tb", table).base64("key64", id.name());
          case SET_MEMBER -> call("sismember").put("tb", table).base64("body64", id.name());
          default -> call("zismember").put("tb", table).base64("key64", id.name());
        };
    return Optional.of(line.toString());
  }

  /** For an entry of a tree; none if its names are too long to be kept. */
  static Optional<String> of(Bytes tree, Bytes key) {
    return key.length() > NAME_BYTES_MAX
        ? Optional.empty()
        : Optional.of(call("dt/get").base64("tree_id64", tree).base64("key64", key).toString());
  }

  private static JsonWriter call(String name) {
    return new JsonWriter().put("call", name);
  }

  /** The first answer that does not confirm one of {@code witnesses}; none if all are there. */
  static Optional<String> denied(CommandSession session, List<String> witnesses) {
    ApiRequest request =
        ApiRequest.read("/batch", ClusterSummary.CLUSTER)
            .withBody(Bytes.utf8(String.join("\n", witnesses)));
    return session
        .send(request)
        .body()
        .toUtf8()
        .lines()
        .filter(response -> !CONFIRMED.matcher(response).matches())
        .findFirst();
  }
}
