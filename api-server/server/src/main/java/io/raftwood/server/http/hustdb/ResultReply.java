package io.raftwood.server.http.hustdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvResult;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.http.call.Reply;

/** Maps the record store's results to responses. Stateless. */
final class ResultReply implements KvResult.Handler<Reply> {
  @Override
  public Reply stored(KvResult.Stored result) {
    return Reply.version(Outcome.OK, result.version());
  }

  @Override
  public Reply deleted(KvResult.Deleted result) {
    return Reply.version(Outcome.OK, result.version());
  }

  @Override
  public Reply absent(KvResult.Absent result) {
    return Reply.of(Outcome.NOT_FOUND);
  }

  @Override
  public Reply versionMismatch(KvResult.VersionMismatch result) {
    return Reply.version(Outcome.VERSION_CONFLICT, result.current());
  }

  @Override
  public Reply found(KvResult.Found result) {
    return Reply.value(result.version(), result.value()).at(result.modRevision());
  }

  @Override
  public Reply exists(KvResult.Exists result) {
    return Reply.version(Outcome.OK, result.version()).at(result.modRevision());
  }

  @Override
  public Reply expiring(KvResult.Expiring result) {
    return result.record().dispatch(this).expiring(result.millisLeft());
  }

  @Override
  public Reply wrongKind(KvResult.WrongKind result) {
    return Reply.of(Outcome.WRONG_KIND);
  }

  @Override
  public Reply notANumber(KvResult.NotANumber result) {
    return Reply.of(Outcome.NOT_A_NUMBER);
  }

  @Override
  public Reply outOfRange(KvResult.OutOfRange result) {
    return Reply.of(Outcome.OUT_OF_RANGE);
  }

  @Override
  public Reply aboveLimit(KvResult.AboveLimit result) {
    return Reply.of(Outcome.TOO_LONG, "value exceeds the limit of the database");
  }

  @Override
  public Reply incremented(KvResult.Incremented result) {
    Bytes number = Bytes.utf8(Long.toString(result.number()));
    return Reply.value(result.version(), number);
  }

  @Override
  public Reply page(KvResult.Page result) {
    return Reply.listing(result.records().size(), ListingJson.ofTable(result.records()));
  }

  @Override
  public Reply pageTooLarge(KvResult.PageTooLarge result) {
    return Reply.of(Outcome.PAGE_TOO_LARGE);
  }

  @Override
  public Reply removed(KvResult.Removed result) {
    return RangeJson.deleted(result.count(), "null");
  }

  @Override
  public Reply spread(KvResult.Spread result) {
    return Reply.of(Outcome.NOT_ATOMIC, "the range is not in one group");
  }

  @Override
  public Reply crowded(KvResult.Crowded result) {
    return Reply.of(Outcome.OVERLOADED);
  }

  @Override
  public Reply noExpiry(KvResult.NoExpiry result) {
    return Reply.of(Outcome.NO_EXPIRY);
  }

  @Override
  public Reply rank(KvResult.Rank result) {
    return Reply.value(result.version(), Bytes.utf8(Long.toString(result.rank())));
  }

  @Override
  public Reply purged(KvResult.Purged result) {
    throw notForClients(result);
  }

  @Override
  public Reply observed(KvResult.Observed result) {
    throw notForClients(result);
  }

  @Override
  public Reply range(KvResult.Range result) {
    throw notForClients(result);
  }

  @Override
  public Reply rangeCount(KvResult.RangeCount result) {
    throw notForClients(result);
  }

  @Override
  public Reply totals(KvResult.Totals result) {
    throw notForClients(result);
  }

  @Override
  public Reply tables(KvResult.Tables result) {
    throw notForClients(result);
  }

  private static IllegalStateException notForClients(KvResult result) {
    return new IllegalStateException("no endpoint for records asks for it: " + result);
  }
}
