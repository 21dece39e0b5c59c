package io.raftwood.cli.kv;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONException;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.ApiResponse;
import io.raftwood.cli.command.CommandFailedException;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A paged listing of a sorted set's range. Each page is a request of its own, so it may be served
 * by another node than the last one.
 *
 * @param sender sends a request and returns the response with status 200
 * @param sink takes the records
 * @param pageEnd runs after each page
 */
record Listing(
    Function<ApiRequest, ApiResponse> sender, Consumer<ListedRecord> sink, Runnable pageEnd) {
  /** Records in a page, at most. */
  static final int PAGE_MAX = 1000;

  /** The page size with values, which can be large and would delay the first output. */
  static final int VALUE_PAGE_MAX = 100;

  /** Lists at most {@code limit} records of the range, starting at offset {@code first}. */
  void range(ApiRequest request, long first, long limit) {
    long offset = first;
    long left = limit;
    int pageMax = PAGE_MAX;
    boolean more = left > 0;
    while (more) {
      int size = (int) Math.min(left, pageMax);
      ApiRequest page = request.with("offset", offset).with("size", size);
      try {
        int taken = take(parsed(sender.apply(page), text -> JSON.parseArray(text)));
        offset += taken;
        left -= taken;
        more = taken == size && left > 0;
      } catch (CommandFailedException e) {
        if (!e.token().equals("page-too-large") || size == 1) {
          throw e;
        }
        pageMax = size / 2;
      }
    }
  }

  private int take(JSONArray records) {
    int count = records == null ? 0 : records.size();
    for (int at = 0; at < count; at++) {
      sink.accept(ListedRecord.of(records.getJSONObject(at)));
    }
    pageEnd.run();
    return count;
  }

  private static <T> T parsed(ApiResponse reply, Function<String, T> parser) {
    T value = parser.apply(reply.text());
    if (value == null) {
      throw new JSONException("the response is empty");
    }
    return value;
  }
}
