package io.raftwood.cli.kv;

import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.ApiResponse;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.client.transport.RankPages;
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
  static final int PAGE_MAX = RankPages.PAGE_MAX;

  /** The page size with values, which can be large and would delay the first output. */
  static final int VALUE_PAGE_MAX = 100;

  /** Lists at most {@code limit} records of the range, starting at offset {@code first}. */
  void range(ApiRequest request, long first, long limit) {
    RankPages pages = new RankPages(new Ranks(sender, request), first, limit);
    while (pages.hasNext()) {
      pages.next().stream().map(ListedRecord::of).toList().forEach(sink);
      pageEnd.run();
    }
  }

  /** The failure of a listing of {@code what} whose pages may not fit together. */
  static CommandFailedException shifted(String what) {
    return new CommandFailedException(
        ExitCode.FAILED,
        what
            + " changed while it was read, so elements may be missing or repeated; run the command"
            + " again, or read fewer with --limit");
  }

  private record Ranks(Function<ApiRequest, ApiResponse> sender, ApiRequest request)
      implements RankPages.Source {
    @Override
    public String page(long offset, int size) {
      return sender.apply(request.with("offset", offset).with("size", size)).text();
    }

    @Override
    public boolean isTooLarge(RuntimeException failure) {
      return failure instanceof CommandFailedException e && e.token().equals("page-too-large");
    }

    @Override
    public RuntimeException shifted() {
      return Listing.shifted(request.target().text());
    }
  }
}
