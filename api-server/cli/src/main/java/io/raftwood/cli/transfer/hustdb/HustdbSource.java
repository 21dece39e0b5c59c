package io.raftwood.cli.transfer.hustdb;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONException;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.ApiRefusals;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.ApiResponse;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.client.Target;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordItem;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/**
 * A client of the listings of a running hustdb or compatible server. Methods throw {@link
 * CommandFailedException}. Not thread-safe.
 */
public final class HustdbSource {
  private static final Target SOURCE =
      new Target("the source", "raftwood kv stat", "raftwood kv stat --tables");

  private final CommandSession session;

  public HustdbSource(CommandSession session) {
    this.session = session;
  }

  /** Reports the status and the request, since hustdb returns a bare 404 for every error. */
  public static final class SourceRefusals implements ApiRefusals {
    @Override
    public CommandFailedException of(ApiRequest request, ApiResponse reply) {
      String why = reply.error().isEmpty() ? "" : " " + reply.error();
      return new CommandFailedException(
          ExitCode.FAILED,
          reply.errorToken(),
          reply.endpoint() + " returned HTTP " + reply.status() + why + " to " + request.uri());
    }
  }

  /**
   * The tables and key count of one node.
   *
   * @param keys number of its keys
   * @param tables letters of kinds ({@code H S Z}) by names, in byte order
   */
  record SourceStats(long keys, Map<String, String> tables) {}

  /** Number of nodes. */
  int peers() {
    return Math.toIntExact(number("/peer_count"));
  }

  /** Number of a node's files. */
  int files(int peer) {
    return Math.toIntExact(number("/file_count?peer=" + peer));
  }

  private long number(String uri) {
    String text = text(uri).strip();
    if (!text.matches("[0-9]{1,9}")) {
      throw new JSONException("the source returned no number for " + uri);
    }
    return Long.parseLong(text);
  }

  SourceStats figures(int peer) {
    JSONArray all = JSON.parseArray(text("/stat_all?peer=" + peer));
    long keys = 0;
    Map<String, String> tables = new TreeMap<>();
    for (JSONObject one : all.toList(JSONObject.class)) {
      JSONObject totals = one.getJSONObject("TOTALIZE");
      if (totals != null) {
        keys = totals.getJSONObject("KVPAIR").getLongValue("count");
      } else {
        tables.put(one.getString("table"), one.getString("type"));
      }
    }
    return new SourceStats(keys, tables);
  }

  /** Fetches a page of the listing {@code uri}, which has no offset and size yet. */
  List<JSONObject> page(String uri, long offset, int size) {
    String window = "&offset=" + offset + "&size=" + size + "&noval=false";
    return JSON.parseArray(text(uri + window)).toList(JSONObject.class);
  }

  private String text(String uri) {
    return session.send(ApiRequest.read(uri, SOURCE)).text();
  }

  /** The keys among elements of {@code /keys}, which lists records of all kinds. */
  static List<RecordItem> keys(List<JSONObject> elements) {
    List<RecordItem> items = new ArrayList<>();
    for (JSONObject element : elements) {
      if (!element.containsKey("tb")) {
        items.add(item(RecordId.key(name(element)), element, value(element)));
      }
    }
    return items;
  }

  /** The records of a table of the kind {@code letter} among {@code elements}. */
  static List<RecordItem> records(String letter, Bytes table, List<JSONObject> elements) {
    List<RecordItem> items = new ArrayList<>();
    for (JSONObject element : elements) {
      Bytes name = name(element);
      switch (letter) {
        case "H" -> items.add(item(RecordId.field(table, name), element, value(element)));
        case "S" -> items.add(item(RecordId.member(table, name), element, Bytes.EMPTY));
        default -> items.add(item(RecordId.scored(table, name), element, score(element)));
      }
    }
    return items;
  }

  private static RecordItem item(RecordId id, JSONObject element, Bytes value) {
    long version = element.getLongValue("ver");
    if (version > KvLimits.VERSION_MAX) {
      throw new JSONException("version " + version + " is too large");
    }
    return new RecordItem(id, Math.max(1, version), 0, 0, value);
  }

  private static Bytes name(JSONObject element) {
    return decoded(element.getString("key"));
  }

  private static Bytes value(JSONObject element) {
    Bytes value = decoded(element.getString("val"));
    return element.getIntValue("gz") == 1 ? inflated(value) : value;
  }

  private static Bytes score(JSONObject element) {
    try {
      long score = Long.parseLong(String.valueOf(element.getString("val")));
      return new ByteWriter(Long.BYTES).u64(score).toBytes();
    } catch (NumberFormatException e) {
      throw new JSONException("a score is not a number", e);
    }
  }

  private static Bytes decoded(String base64) {
    try {
      return Bytes.wrap(Base64.getDecoder().decode(base64 == null ? "" : base64));
    } catch (IllegalArgumentException e) {
      throw new JSONException("a name or value is not base64", e);
    }
  }

  private static Bytes inflated(Bytes deflated) {
    Inflater inflater = new Inflater();
    try {
      inflater.setInput(deflated.unsafeArray());
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      byte[] buffer = new byte[1 << 16];
      while (!inflater.finished()) {
        int count = inflater.inflate(buffer);
        if (count == 0) {
          throw new DataFormatException("it ends early");
        }
        out.write(buffer, 0, count);
      }
      return Bytes.wrap(out.toByteArray());
    } catch (DataFormatException e) {
      throw new JSONException("a deflated value cannot be read: " + e.getMessage(), e);
    } finally {
      inflater.end();
    }
  }
}
