package io.raftwood.client.transport;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONException;
import com.alibaba.fastjson2.JSONObject;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * The pages of a sorted set's range. Each later page begins with the member that was listed last,
 * which proves that the ranks have not shifted. Not thread-safe.
 */
public final class RankPages {
  /** The most members in a page. */
  public static final int PAGE_MAX = 1000;

  private final Source source;
  private long offset;
  private long left;
  private int pageMax = PAGE_MAX;
  private JSONObject last;

  /** Where the pages come from. */
  public interface Source {
    /** The body of the response for {@code size} members from {@code offset} on. */
    String page(long offset, int size);

    /** Whether {@link #page} has failed with {@code page-too-large}. */
    boolean isTooLarge(RuntimeException failure);

    /** What to throw if two pages do not fit together. */
    RuntimeException shifted();
  }

  /** Lists at most {@code limit} members, from the offset {@code first} on. */
  public RankPages(Source source, long first, long limit) {
    this.source = source;
    this.offset = first;
    this.left = limit;
  }

  /** Whether a page may follow. */
  public boolean hasNext() {
    return left > 0;
  }

  /** The members of the next page, perhaps none. */
  public List<JSONObject> next() {
    int overlap = last == null ? 0 : 1;
    int size = (int) Math.min(left, pageMax - overlap) + overlap;
    JSONArray page;
    try {
      page = JSON.parseArray(source.page(offset - overlap, size));
    } catch (RuntimeException e) {
      if (!source.isTooLarge(e) || size <= 2) {
        throw e;
      }
      pageMax = Math.max(2, size / 2);
      return next();
    }
    if (page == null) {
      throw new JSONException("the response is empty");
    }
    if (last != null && (page.isEmpty() || !isLast(page.getJSONObject(0)))) {
      throw source.shifted();
    }
    List<JSONObject> members =
        IntStream.range(overlap, page.size()).mapToObj(page::getJSONObject).toList();
    offset += members.size();
    left = page.size() == size ? left - members.size() : 0;
    last = hasNext() ? members.getLast() : null;
    return members;
  }

  private boolean isLast(JSONObject member) {
    return Objects.equals(member.get("key"), last.get("key"))
        && Objects.equals(member.get("val"), last.get("val"));
  }
}
