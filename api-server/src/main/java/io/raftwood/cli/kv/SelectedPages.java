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
 * Asks for selected records page by page, in the order of their names. A cluster whose last node
 * still has to be upgraded does not know that order; there they come slot by slot, if a prefix is
 * all that selects them. For one thread.
 */
final class SelectedPages {
  /** What is said by nodes that do not know the order, or may not use it yet. */
  private static final Set<String> NO_ORDER = Set.of("unknown-path", "level-too-low");

  private final Function<ApiRequest, ApiResponse> sender;
  private final Selection selection;
  private boolean ordered = true;

  /** Where to go on; null behind the last page. */
  private String cursor = "";

  /** Asks by {@code sender}, which returns the answer with status 200. */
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

  /** How many records there are, if no page was asked for. */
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

  /** The answer to {@code request} for what follows; empty if the cluster knows no order. */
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
    JSONObject response = JSON.parseObject(reply.body().toUtf8());
    if (response == null) {
      throw new JSONException("the response is empty");
    }
    return response;
  }
}
