package io.raftwood.cli.transfer;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.client.Target;
import io.raftwood.json.JsonWriter;
import io.raftwood.kv.RecordId;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A spot check (witness): a batch call that tests whether an imported item still exists, and so
 * whether the target is as the import left it.
 */
final class ImportProbe {
  private static final int NAME_BYTES_MAX = 1024;

  /** Accepts 403 too: an admin may lack the read role, and then cannot check. */
  private static final Pattern CONFIRMED =
      Pattern.compile("\\{\"status\":(403|200(?!,\"error\")).*(?<!\"data\":null\\}\\})");

  private ImportProbe() {}

  /** The probe for a record; empty if its name is too large for the state file. */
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

  /** The probe for a tree entry; empty if its key is too large for the state file. */
  static Optional<String> of(Bytes tree, Bytes key) {
    return key.length() > NAME_BYTES_MAX
        ? Optional.empty()
        : Optional.of(call("dt/get").base64("tree_id64", tree).base64("key64", key).toString());
  }

  private static JsonWriter call(String name) {
    return new JsonWriter().put("call", name);
  }

  /** The first response that does not confirm its witness; empty if all exist. */
  static Optional<String> denied(CommandSession session, List<String> witnesses) {
    ApiRequest request =
        ApiRequest.read("/batch", Target.CLUSTER)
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
