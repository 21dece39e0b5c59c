package io.raftwood.it.workload;

import io.raftwood.bytes.Bytes;
import io.raftwood.cache.CacheResult;

/** What should come from the cache, in default mode: our {@code Error} tokens, no versions. */
final class CacheResponse implements CacheResult.Handler<HustdbResponse> {
  private final boolean write;

  private CacheResponse(boolean write) {
    this.write = write;
  }

  /** For {@code result} of a command. */
  static HustdbResponse ofCommand(CacheResult result) {
    return result.dispatch(new CacheResponse(true));
  }

  /** For {@code result} of a query. */
  static HustdbResponse ofQuery(CacheResult result) {
    return result.dispatch(new CacheResponse(false));
  }

  private HustdbResponse refused(String error) {
    return write
        ? HustdbResponse.plain(404, "", "error", error)
        : HustdbResponse.plain(404, "", "version", "0", "error", error);
  }

  private static HustdbResponse ok(Bytes body) {
    return HustdbResponse.plain(200, HustdbResponse.latin(body.toArray()));
  }

  @Override
  public HustdbResponse done(CacheResult.Done result) {
    return ok(Bytes.EMPTY);
  }

  @Override
  public HustdbResponse absent(CacheResult.Absent result) {
    return refused("not-found");
  }

  @Override
  public HustdbResponse wrongKind(CacheResult.WrongKind result) {
    return refused("wrong-kind");
  }

  @Override
  public HustdbResponse notANumber(CacheResult.NotANumber result) {
    return refused("not-a-number");
  }

  @Override
  public HustdbResponse outOfRange(CacheResult.OutOfRange result) {
    return refused("out-of-range");
  }

  @Override
  public HustdbResponse noExpiry(CacheResult.NoExpiry result) {
    return refused("no-expiry");
  }

  @Override
  public HustdbResponse tooLarge(CacheResult.TooLarge result) {
    return refused("too-long:val");
  }

  @Override
  public HustdbResponse found(CacheResult.Found result) {
    return ok(result.value());
  }

  @Override
  public HustdbResponse timeLeft(CacheResult.TimeLeft result) {
    return ok(Bytes.utf8(Long.toString(result.seconds())));
  }

  @Override
  public HustdbResponse number(CacheResult.Number result) {
    return ok(result.text());
  }

  @Override
  public HustdbResponse removed(CacheResult.Removed result) {
    throw new IllegalArgumentException("no client asks for it: " + result);
  }

  @Override
  public HustdbResponse figures(CacheResult.Stats result) {
    throw new IllegalArgumentException("no client asks for it: " + result);
  }
}
