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
import io.raftwood.kv.RecordItem;
import io.raftwood.kv.RecordKind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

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

  /** A line for the {@code /batch} of a database. */
  record OfCall(int database, String line) implements ImportProbe {

    @Override
    public String text() {
      return database == 0 ? line : database + ":" + line;
    }

    /** Accepts 403 too: an admin may lack the read role, and then cannot check. */
    private static boolean confirms(String response) {
      JSONObject result = JSON.parseObject(response);
      return result.getIntValue("status") == 403 || isFound(result);
    }
  }

  /** Reads a {@link #text}. */
  static ImportProbe parse(String text) {
    String[] parts = (text.startsWith("{") ? "0:" + text : text).split(":", 2);
    int database = Integer.parseInt(parts[0]);
    return parts[1].startsWith("{")
        ? new OfCall(database, parts[1])
        : new OfKey(database, Bytes.fromHex(parts[1]));
  }

  /** The probe for a part of a key, a table's record or a tree's entry. */
  static ImportProbe of(ImportItem item) {
    return switch (item) {
      case ImportItem.OfKey key -> new OfKey(key.database(), key.name());
      case ImportItem.TableRecord(int database, RecordItem record) ->
          new OfCall(
              database, call(record.id(), "exist", "hexist", "sismember", "zismember").toString());
      case ImportItem.TreeEntry entry ->
          new OfCall(entry.database(), call("dt/get", entry).toString());
      default -> throw new IllegalArgumentException(item.label());
    };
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
    for (ImportProbe probe : probes) {
      if (probe instanceof OfKey key) {
        keys.computeIfAbsent(key.database(), database -> new ArrayList<>()).add(key.name());
      }
    }

    TargetKeys target = new TargetKeys(session);
    keys.forEach((database, names) ->
        target.present(database, names).forEach(name -> found.add(new OfKey(database, name))));
    callsOf(probes)
        .forEach((database, calls) ->
            new BatchCalls(session, database)
                .ask(
                    calls,
                    OfCall::line,
                    results ->
                        results.keySet().stream()
                            .filter(call -> isFound(results.get(call)))
                            .forEach(found::add)));
    return found;
  }

  private static Map<Integer, List<OfCall>> callsOf(List<ImportProbe> probes) {
    return probes.stream()
        .filter(OfCall.class::isInstance)
        .map(OfCall.class::cast)
        .collect(Collectors.groupingBy(OfCall::database));
  }

  /** The first response that does not confirm its witness; empty if all exist. */
  static Optional<String> denied(CommandSession session, List<String> witnesses) {
    List<ImportProbe> probes = witnesses.stream().map(ImportProbe::parse).toList();
    List<ImportProbe> keys = probes.stream().filter(OfKey.class::isInstance).toList();
    if (!found(session, keys).containsAll(keys)) {
      return Optional.of("not-found");
    }
    return callsOf(probes).entrySet().stream()
        .map(calls -> batchOf(calls.getKey(), calls.getValue()))
        .flatMap(request -> session.send(request).text().lines())
        .filter(response -> !OfCall.confirms(response))
        .findFirst();
  }

  private static ApiRequest batchOf(int database, List<OfCall> calls) {
    return ApiRequest.read("/batch", Target.CLUSTER)
        .in(database)
        .withBody(Bytes.utf8(calls.stream().map(OfCall::line).collect(Collectors.joining("\n"))));
  }
}
