package io.raftwood.cli.transfer.cluster;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.PercentEncoder;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.client.Target;
import io.raftwood.cli.client.WriteOptions;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.Gaps;
import io.raftwood.cli.transfer.item.ImportItem.TreeEntry;
import io.raftwood.cli.transfer.item.ImportItem.TreeProperty;
import io.raftwood.json.JsonWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Stores the entries and properties of the trees of {@code database}. Methods throw {@link
 * CommandFailedException}.
 */
record TreeEntries(CommandSession session, int database) {
  /** Creates a tree, unless it exists. */
  void create(Bytes tree) {
    session.send(
        ApiRequest.write("/dt/create", Target.CLUSTER, WriteOptions.randomKey())
            .in(database)
            .withField("tree_id", tree));
  }

  /** Adds {@code entries} of one tree. An existing key keeps its value, unless {@code replace}. */
  ImportCounts store(List<TreeEntry> entries, boolean replace) {
    String lines =
        entries.stream()
            .map(one ->
                PercentEncoder.URL.encode(one.key())
                    + "\t"
                    + PercentEncoder.URL.encode(one.value())
                    + "\n")
            .collect(Collectors.joining());
    ApiRequest request =
        ApiRequest.write("/dt/load", Target.CLUSTER, WriteOptions.randomKey())
            .in(database)
            .with("tree_id", entries.get(0).tree())
            .withBody(Bytes.utf8(lines));
    JSONObject counts = JSON.parseObject(session.send(request).text()).getJSONObject("data");
    long inserted = counts.getLongValue("inserted");
    long existing = counts.getLongValue("existing");
    if (!replace || existing == 0) {
      return new ImportCounts(inserted, 0, existing, 0, 0);
    }
    new BatchCalls(session, database)
        .ask(entries, entry -> ImportProbe.call("dt/get", entry).toString(), this::replace);
    return new ImportCounts(inserted + existing, existing, 0, 0, 0);
  }

  /** A client that changes a key after it was read counts as the later writer. */
  private void replace(Map<TreeEntry, JSONObject> read) {
    List<JsonWriter> writes = new ArrayList<>();
    read.forEach((entry, result) -> {
      String old = result.getJSONObject("body").getString("data");
      if (ImportProbe.isFound(result) && !Bytes.utf8(old).equals(entry.value())) {
        writes.add(
            ImportProbe.call("dt/setcas", entry)
                .base64("value64", entry.value())
                .base64("old_value64", Bytes.utf8(old)));
      }
    });
    new BatchCalls(session, database).ask(writes, JsonWriter::toString, results -> {});
  }

  /** Sets a property of a tree's root. One that exists keeps its value, unless {@code replace}. */
  ImportCounts store(TreeProperty property, boolean replace, Gaps gaps) {
    Optional<String> root =
        data(ask(new JsonWriter().put("call", "dt/getroot").base64("tree_id64", property.tree())));
    if (root.isEmpty()) {
      gaps.add(property.label() + ": there is no such tree");
      return ImportCounts.NONE;
    }
    Optional<String> old =
        replace ? data(ask(call("dt/getmetaprop", root.get(), property))) : Optional.empty();
    JsonWriter write =
        call("dt/casmetaprop", root.get(), property).base64("value64", property.value());
    old.ifPresent(value -> write.base64("old_value64", Bytes.utf8(value)));
    return ImportProbe.isFound(ask(write))
        ? new ImportCounts(1, old.isPresent() ? 1 : 0, 0, 0, 0)
        : new ImportCounts(0, 0, 1, 0, 0);
  }

  private static JsonWriter call(String name, String node, TreeProperty property) {
    return new JsonWriter()
        .put("call", name)
        .put("node_id", node)
        .base64("prop_name64", property.name());
  }

  private JSONObject ask(JsonWriter call) {
    Map<JsonWriter, JSONObject> results = new HashMap<>();
    new BatchCalls(session, database).ask(List.of(call), JsonWriter::toString, results::putAll);
    return results.get(call);
  }

  private static Optional<String> data(JSONObject result) {
    return Optional.of(result)
        .filter(ImportProbe::isFound)
        .map(found -> found.getJSONObject("body").getString("data"));
  }
}
