package io.raftwood.client.transport;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONException;
import com.alibaba.fastjson2.JSONObject;
import java.util.function.UnaryOperator;

/**
 * The pages of a route such as {@code /range}, each with the cursor of the next. Not thread-safe.
 */
public final class CursorPages {
  /** The cursor of the next page; null after the last. */
  private String cursor = "";

  /** Whether a page may follow. */
  public boolean hasNext() {
    return cursor != null;
  }

  /** The next page, whose body {@code fetch} returns for a cursor. A failure skips no page. */
  public JSONObject next(UnaryOperator<String> fetch) {
    JSONObject page = JSON.parseObject(fetch.apply(cursor));
    if (page == null) {
      throw new JSONException("the response is empty");
    }
    cursor = page.getString("cursor");
    return page;
  }

  /** Adds up the number {@code member} of all remaining pages. */
  public long sum(String member, UnaryOperator<String> fetch) {
    long sum = 0;
    while (hasNext()) {
      sum += next(fetch).getLongValue(member);
    }
    return sum;
  }
}
