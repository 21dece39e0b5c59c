package io.raftwood.cli.kv;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONException;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.ApiResponse;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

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

  /**
   * Lists at most {@code limit} records of the range, starting at offset {@code first}. Each later
   * page begins with the record that was listed last, which proves that the ranks have not shifted.
   */
  void range(ApiRequest request, long first, long limit) {
    long taken = 0;
    int pageMax = PAGE_MAX;
    ListedRecord last = null;
    boolean more = limit > 0;
    while (more) {
      int overlap = last == null ? 0 : 1;
      int size = (int) Math.min(limit - taken, pageMax - overlap) + overlap;
      List<ListedRecord> page;
      try {
        page = page(request.with("offset", first + taken - overlap).with("size", size));
      } catch (CommandFailedException e) {
        if (!e.token().equals("page-too-large") || size <= 2) {
          throw e;
        }
        pageMax = Math.max(2, size / 2);
        continue;
      }
      if (last != null && !beginsWith(page, last)) {
        throw shifted(request.target().text());
      }
      page.subList(overlap, page.size()).forEach(sink);
      pageEnd.run();
      taken += page.size() - overlap;
      more = page.size() == size && taken < limit;
      last = more ? page.getLast() : null;
    }
  }

  private static boolean beginsWith(List<ListedRecord> page, ListedRecord last) {
    return !page.isEmpty()
        && page.getFirst().name().equals(last.name())
        && page.getFirst().value().equals(last.value());
  }

  /** The failure of a listing of {@code what} whose pages may not fit together. */
  static CommandFailedException shifted(String what) {
    return new CommandFailedException(
        ExitCode.FAILED,
        what
            + " changed while it was read, so elements may be missing or repeated; run the command"
            + " again, or read fewer with --limit");
  }

  private List<ListedRecord> page(ApiRequest request) {
    JSONArray records = parsed(sender.apply(request), text -> JSON.parseArray(text));
    return IntStream.range(0, records.size())
        .mapToObj(at -> ListedRecord.of(records.getJSONObject(at)))
        .toList();
  }

  private static <T> T parsed(ApiResponse reply, Function<String, T> parser) {
    T value = parser.apply(reply.text());
    if (value == null) {
      throw new JSONException("the response is empty");
    }
    return value;
  }
}
