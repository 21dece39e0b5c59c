package io.raftwood.cli.transfer.cluster;

import io.raftwood.cli.client.CommandSession;
import io.raftwood.kv.RecordId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Deletes records of a database that are as expected. Throws {@link CommandFailedException}. */
public record RecordDeletes(CommandSession session, int database) {
  /** Deletes each record if it has its version, and returns those that have another. */
  public List<RecordId> ifUnchanged(Map<RecordId, Long> versions) {
    List<RecordId> changed = new ArrayList<>();
    new BatchCalls(session, database)
        .ask(
            List.copyOf(versions.keySet()),
            id ->
                ImportProbe.call(id, "del", "hdel", "srem", "zrem")
                    .put("ver", versions.get(id))
                    .toString(),
            results ->
                results.forEach((id, result) -> {
                  if ("version-conflict".equals(result.getString("error"))) {
                    changed.add(id);
                  }
                }));
    return changed;
  }
}
