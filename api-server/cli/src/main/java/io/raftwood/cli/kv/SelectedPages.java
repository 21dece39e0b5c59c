package io.raftwood.cli.kv;

import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.ApiResponse;
import io.raftwood.client.transport.CursorPages;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** A pager over selected records, in name order. Not thread-safe. */
final class SelectedPages {
  private final Function<ApiRequest, ApiResponse> sender;
  private final Selection selection;
  private final CursorPages pages = new CursorPages();

  /** {@code sender} sends a request and returns the successful response. */
  SelectedPages(Function<ApiRequest, ApiResponse> sender, Selection selection) {
    this.sender = sender;
    this.selection = selection;
  }

  /** Whether a page may follow. */
  boolean hasNext() {
    return pages.hasNext();
  }

  /** The next page: at most {@code size} records, perhaps none. */
  List<ListedRecord> next(int size, boolean values) {
    ApiRequest request =
        selection.inOrder().withField("values", "" + values).withField("limit", "" + size);
    JSONObject page = pages.next(fetch(request));
    JSONArray records = page.getJSONArray("records");
    List<ListedRecord> listed = new ArrayList<>();
    for (int at = 0; at < records.size(); at++) {
      listed.add(ListedRecord.of(records.getJSONObject(at)));
    }
    return listed;
  }

  /** Counts the records. Call it before any page is fetched. */
  long count() {
    return pages.sum("count", fetch(selection.inOrder().withField("count", "true")));
  }

  private UnaryOperator<String> fetch(ApiRequest request) {
    return cursor -> sender.apply(request.withField("cursor", cursor)).text();
  }
}
