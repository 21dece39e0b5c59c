package io.raftwood.cli.transfer.cluster;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.client.Target;
import io.raftwood.cli.transfer.item.ImportItem;
import io.raftwood.json.JsonWriter;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordKind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Asks whether the cluster has an item's key. A checkpoint keeps some as witnesses, which show
 * whether the target is as the import left it.
 */
public sealed interface ImportProbe {
  /** Its form in a checkpoint. */
  String text();

  /** For a Redis key of any type. */
  record OfKey(int database, Bytes name) implements ImportProbe {
    @Override
    public String text() {
      return database + ":" + name.toHex();
    }
  }

  /** A line for {@code /batch}. */
  record OfCall(String text) implements ImportProbe {
    /** Accepts 403 too: an admin may lack the read role, and then cannot check. */
    private static boolean confirms(String response) {
      JSONObject result = JSON.parseObject(response);
      return result.getIntValue("status") == 403 || isFound(result);
    }
  }

  /** Reads a {@link #text}. */
  static ImportProbe parse(String text) {
    String[] parts = text.split(":", 2);
    return text.startsWith("{")
        ? new OfCall(text)
        : new OfKey(Integer.parseInt(parts[0]), Bytes.fromHex(parts[1]));
  }

  /** The probe for any item but the start of a tree. */
  static ImportProbe of(ImportItem item) {
    if (item instanceof ImportItem.OfKey key) {
      return new OfKey(key.database(), key.name());
    }
    return item instanceof ImportItem.TableRecord record
        ? of(record.item().id())
        : new OfCall(call("dt/get", (ImportItem.TreeEntry) item).toString());
  }

  /** The probe for a record of database 0. */
  static ImportProbe of(RecordId id) {
    return new OfCall(call(id, "exist", "hexist", "sismember", "zismember").toString());
  }

  /** A line of a batch for {@code id}, with the one of {@code calls} that is for its kind. */
  static JsonWriter call(RecordId id, String... calls) {
    JsonWriter line = call(calls[id.kind().number()]);
    if (id.kind().inTable()) {
      line.put("tb", id.table().toUtf8());
    }
    return line.base64(id.kind() == RecordKind.SET_MEMBER ? "body64" : "key64", id.name());
  }

  static JsonWriter call(String name, ImportItem.TreeEntry entry) {
    return call(name).base64("tree_id64", entry.tree()).base64("key64", entry.key());
  }

  private static JsonWriter call(String name) {
    return new JsonWriter().put("call", name);
  }

  /** Whether the result of an {@link OfCall} says that its item exists. */
  static boolean isFound(JSONObject result) {
    return result.getIntValue("status") == 200
        && !result.containsKey("error")
        && !(result.get("body") instanceof JSONObject tree && tree.get("data") == null);
  }

  /** Those of {@code probes} whose items exist. */
  static Set<ImportProbe> found(CommandSession session, List<ImportProbe> probes) {
    Set<ImportProbe> found = new HashSet<>();
    Map<Integer, List<Bytes>> keys = new TreeMap<>();
    List<ImportProbe> calls = new ArrayList<>();
    for (ImportProbe probe : probes) {
      if (probe instanceof OfKey key) {
        keys.computeIfAbsent(key.database(), database -> new ArrayList<>()).add(key.name());
      } else {
        calls.add(probe);
      }
    }
    TargetKeys target = new TargetKeys(session);
    keys.forEach((database, names) ->
        target.present(database, names).forEach(name -> found.add(new OfKey(database, name))));
    new BatchCalls(session)
        .ask(
            calls,
            ImportProbe::text,
            results ->
                results.keySet().stream()
                    .filter(call -> isFound(results.get(call)))
                    .forEach(found::add));
    return found;
  }

  /** The first response that does not confirm its witness; empty if all exist. */
  static Optional<String> denied(CommandSession session, List<String> witnesses) {
    List<ImportProbe> keys =
        witnesses.stream().map(ImportProbe::parse).filter(OfKey.class::isInstance).toList();
    if (!found(session, keys).containsAll(keys)) {
      return Optional.of("not-found");
    }
    List<String> calls = witnesses.stream().filter(text -> parse(text) instanceof OfCall).toList();
    if (calls.isEmpty()) {
      return Optional.empty();
    }
    ApiRequest request =
        ApiRequest.read("/batch", Target.CLUSTER).withBody(Bytes.utf8(String.join("\n", calls)));
    return session
        .send(request)
        .body()
        .toUtf8()
        .lines()
        .filter(response -> !OfCall.confirms(response))
        .findFirst();
  }
}
