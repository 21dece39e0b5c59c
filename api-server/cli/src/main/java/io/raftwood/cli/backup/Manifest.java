package io.raftwood.cli.backup;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONException;
import com.alibaba.fastjson2.JSONObject;
import com.alibaba.fastjson2.JSONWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Family;
import io.raftwood.slot.SlotRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A backup's manifest.
 *
 * @param json the whole document
 * @param parts the locations of the items, in file order
 */
record Manifest(JSONObject json, List<Part> parts) {
  /** The families that a backup has of each group, in the order in which they are restored. */
  static final List<Integer> FAMILIES = List.of(1, 4);

  Manifest {
    parts = List.copyOf(parts);
  }

  /**
   * The items of one family of one group, which are pages one after another.
   *
   * @param group the group's name
   * @param family whose items
   * @param offset of its first byte in the file
   * @param length in bytes
   * @param pages number of pages
   * @param items number of items
   * @param sha256 of its bytes, hexadecimal
   */
  record Part(
      String group, int family, long offset, long length, long pages, long items, String sha256) {
    private static Part of(JSONObject json) {
      return new Part(
          json.getString("group"),
          json.getIntValue("family"),
          json.getLongValue("offset"),
          json.getLongValue("length"),
          json.getLongValue("pages"),
          json.getLongValue("items"),
          json.getString("sha256"));
    }

    private JSONObject toJson() {
      JSONObject json = new JSONObject();
      json.put("group", group);
      json.put("family", family);
      json.put("offset", offset);
      json.put("length", length);
      json.put("pages", pages);
      json.put("items", items);
      json.put("sha256", sha256);
      return json;
    }

    boolean hasRecords() {
      return family == FAMILIES.get(0);
    }

    boolean hasLibraries() {
      return family == Family.REDIS.id();
    }

    /** The part's content, for messages. */
    String content() {
      return hasLibraries() ? "libraries" : hasRecords() ? "records" : "trees";
    }
  }

  /**
   * Creates the manifest of a new backup.
   *
   * @param facts everything but format and parts
   */
  static Manifest of(JSONObject facts, List<Part> parts) {
    JSONObject json = new JSONObject();
    json.put("format", BackupFile.FORMAT);
    json.putAll(facts);
    JSONArray array = new JSONArray();
    parts.forEach(part -> array.add(part.toJson()));
    json.put("parts", array);
    return new Manifest(json, parts);
  }

  /**
   * Reads a manifest.
   *
   * @throws JSONException if it is malformed
   */
  static Manifest parse(Bytes text) {
    JSONObject json = JSON.parseObject(text.toUtf8());
    if (json == null || json.getIntValue("format") != BackupFile.FORMAT) {
      throw new JSONException("not a manifest of format " + BackupFile.FORMAT);
    }
    List<Part> parts = new ArrayList<>();
    for (JSONObject part : json.getJSONArray("parts").toList(JSONObject.class)) {
      parts.add(Part.of(part));
    }
    return new Manifest(json, parts);
  }

  Bytes encode() {
    return Bytes.wrap(JSON.toJSONBytes(json, JSONWriter.Feature.PrettyFormat))
        .concat(Bytes.utf8("\n"));
  }

  /** The views that the backup was read from, one per group. */
  List<JSONObject> views() {
    return json.getJSONArray("groups").toList(JSONObject.class);
  }

  /** Whether the saved cluster had hash tags on. */
  boolean hashTags() {
    return views().stream().anyMatch(view -> view.getBooleanValue("hashTags"));
  }

  /** Whether database 0 of the saved cluster is known to have been Redis' alone. */
  boolean redisAlone() {
    return views().stream().allMatch(view -> view.getBooleanValue("redisAlone"));
  }

  /** The slot of each pinned database, by the database's number. */
  Map<String, Object> pins() {
    Map<String, Object> pins = new TreeMap<>();
    views().stream()
        .filter(view -> view.containsKey("pins"))
        .forEach(view -> pins.putAll(view.getJSONObject("pins")));
    return pins;
  }

  /** How many slots no view covers; 0 if a view is of a node that could not split. */
  int missingSlots() {
    return views().stream().allMatch(view -> view.containsKey("endSlot"))
        ? SlotRange.ALL.to()
            - views().stream()
                .map(ClusterSummary::slotsOf)
                .mapToInt(slots -> slots.to() - slots.from())
                .sum()
        : 0;
  }

  /** The maximum of the field {@code name} over all views. */
  long highest(String name) {
    return views().stream().mapToLong(view -> view.getLongValue(name)).max().orElse(0);
  }

  /** Number of items of a family. */
  long items(int family) {
    return parts.stream().filter(part -> part.family == family).mapToLong(Part::items).sum();
  }
}
