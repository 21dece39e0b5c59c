package io.raftwood.cli.kv;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONException;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.ApiResponse;
import io.raftwood.cli.command.CommandFailedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * A pager over selected records, in name order. A cluster that is not fully upgraded lacks ordered
 * scans; there a selection by prefix alone falls back to slot order. Not thread-safe.
 */
final class SelectedPages {
  /** The errors of nodes that lack ordered scans, or whose feature level forbids them. */
  private static final Set<String> NO_ORDER = Set.of("unknown-path", "level-too-low");

  private final Function<ApiRequest, ApiResponse> sender;
  private final Selection selection;
  private boolean ordered = true;

  /** The cursor of the next page; null after the last. */
  private String cursor = "";

  /** {@code sender} sends a request and returns the successful response. */
  SelectedPages(Function<ApiRequest, ApiResponse> sender, Selection selection) {
    this.sender = sender;
    this.selection = selection;
  }

  /** Whether a page may follow. */
  boolean hasNext() {
    return cursor != null;
  }

  /** The next page: at most {@code size} records, perhaps none. */
  List<ListedRecord> next(int size, boolean values) {
    ApiRequest request =
        selection.inOrder().withField("values", "" + values).withField("limit", "" + size);
    JSONObject page = inOrder(request).orElseGet(() -> bySlot(size, values));
    cursor = page.getString("cursor");
    JSONArray records = page.getJSONArray("records");
    List<ListedRecord> listed = new ArrayList<>();
    for (int at = 0; at < records.size(); at++) {
      listed.add(ListedRecord.of(records.getJSONObject(at)));
    }
    return listed;
  }

  /** Counts the records. Call it before any page is fetched. */
  long count() {
    ApiRequest request = selection.inOrder().withField("count", "true");
    long count = 0;
    while (hasNext()) {
      Optional<JSONObject> part = inOrder(request);
      part.ifPresent(counted -> cursor = counted.getString("cursor"));
      count +=
          part.isPresent()
              ? part.get().getLongValue("count")
              : next(Listing.PAGE_MAX, false).size();
    }
    return count;
  }

  /** Sends {@code request} with the cursor; empty if the cluster lacks ordered scans. */
  private Optional<JSONObject> inOrder(ApiRequest request) {
    if (!ordered) {
      return Optional.empty();
    }
    try {
      return Optional.of(parsed(sender.apply(request.withField("cursor", cursor))));
    } catch (CommandFailedException e) {
      String word = e.token().split(":", 2)[0];
      if (!cursor.isEmpty() || !selection.hasPrefixOnly() || !NO_ORDER.contains(word)) {
        throw e;
      }
      ordered = false;
      return Optional.empty();
    }
  }

  private JSONObject bySlot(int size, boolean values) {
    ApiRequest request = selection.bySlot().with("noval", "" + !values).with("limit", size);
    return parsed(sender.apply(request.withBody(Bytes.utf8(cursor))));
  }

  private static JSONObject parsed(ApiResponse reply) {
    JSONObject response = JSON.parseObject(reply.text());
    if (response == null) {
      throw new JSONException("the response is empty");
    }
    return response;
  }
}
