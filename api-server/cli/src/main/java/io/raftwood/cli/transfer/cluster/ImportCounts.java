package io.raftwood.cli.transfer.cluster;

import com.alibaba.fastjson2.JSONObject;
import io.raftwood.server.response.ImportResponse;

/**
 * The outcomes of items, or of keys under a rule of whole keys.
 *
 * @param replaced those of {@code written} that existed
 * @param refused because their table or key is of another kind
 */
public record ImportCounts(long written, long replaced, long kept, long expired, long refused) {
  static final ImportCounts NONE = new ImportCounts(0, 0, 0, 0, 0);

  static ImportCounts of(ImportResponse response) {
    return new ImportCounts(
        response.written(),
        response.replaced().orElse(0L),
        response.kept(),
        response.expired(),
        response.refused());
  }

  /** Reads a checkpoint. */
  static ImportCounts of(JSONObject json) {
    return new ImportCounts(
        json.getLongValue("written"),
        json.getLongValue("replaced"),
        json.getLongValue("kept"),
        json.getLongValue("expired"),
        json.getLongValue("refused"));
  }

  /** Adds to a checkpoint what a resumed run must still report. */
  void keepIn(JSONObject checkpoint) {
    checkpoint.put("replaced", replaced);
    checkpoint.put("refused", refused);
  }

  ImportCounts plus(ImportCounts other) {
    return new ImportCounts(
        written + other.written,
        replaced + other.replaced,
        kept + other.kept,
        expired + other.expired,
        refused + other.refused);
  }

  public String summary() {
    return written + " written, " + kept + " kept as they were, " + expired + " expired";
  }
}
