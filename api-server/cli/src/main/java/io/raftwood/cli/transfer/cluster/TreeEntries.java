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
import io.raftwood.cli.transfer.item.ImportItem.TreeEntry;
import io.raftwood.json.JsonWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Stores the entries of trees. Methods throw {@link CommandFailedException}. */
record TreeEntries(CommandSession session) {
  /** Creates a tree, unless it exists. */
  void create(Bytes tree) {
    session.send(
        ApiRequest.write("/dt/create", Target.CLUSTER, WriteOptions.randomKey())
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
            .with("tree_id", entries.get(0).tree())
            .withBody(Bytes.utf8(lines));
    JSONObject counts = JSON.parseObject(session.send(request).text()).getJSONObject("data");
    long inserted = counts.getLongValue("inserted");
    long existing = counts.getLongValue("existing");
    if (!replace || existing == 0) {
      return new ImportCounts(inserted, 0, existing, 0, 0);
    }
    new BatchCalls(session).ask(entries, entry -> ImportProbe.of(entry).text(), this::replace);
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
    new BatchCalls(session).ask(writes, JsonWriter::toString, results -> {});
  }
}
