package io.raftwood.cli.kv;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONException;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.ApiResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** A pager over selected records, in name order. Not thread-safe. */
final class SelectedPages {
  private final Function<ApiRequest, ApiResponse> sender;
  private final Selection selection;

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
    JSONObject page = fetch(request);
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
      count += fetch(request).getLongValue("count");
    }
    return count;
  }

  /** Sends {@code request} with the cursor, and advances that. */
  private JSONObject fetch(ApiRequest request) {
    JSONObject page = JSON.parseObject(sender.apply(request.withField("cursor", cursor)).text());
    if (page == null) {
      throw new JSONException("the response is empty");
    }
    cursor = page.getString("cursor");
    return page;
  }
}
