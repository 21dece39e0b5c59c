package io.raftwood.client;

import com.alibaba.fastjson2.JSONArray;
import io.raftwood.client.transport.CursorPages;
import io.raftwood.client.transport.Response;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * What keys, hashes, sets and sorted sets have in common. Each record has its own revision and its
 * own expiry. Thread-safe.
 */
public abstract sealed class Records permits Values, MemberSet, ScoreSet {
  static final String NOT_FOUND = "not-found";

  private static final int PAGE = 1000;

  final Session session;
  final Table table;

  Records(Session session, Table table) {
    this.session = session;
    this.table = table;
  }

  /** The record, if it exists. */
  public Optional<Entry> get(byte[] key) {
    Response reply = session.read(table.get(key), NOT_FOUND);
    if (!reply.ok()) {
      return Optional.empty();
    }
    String tag = reply.header("ETag").replaceAll("[^0-9]", "");
    Optional<Duration> ttl = reply.number("Ttl").stream().mapToObj(Duration::ofSeconds).findFirst();
    return Optional.of(new Entry(key, reply.body(), tag.isEmpty() ? 0 : Long.parseLong(tag), ttl));
  }

  /** Like {@link #get(byte[])}. */
  public Optional<Entry> get(String key) {
    return get(Call.utf8(key));
  }

  /** Whether the record exists. */
  public boolean contains(byte[] key) {
    return session.read(table.exists(key), NOT_FOUND).ok();
  }

  /** Like {@link #contains(byte[])}. */
  public boolean contains(String key) {
    return contains(Call.utf8(key));
  }

  /** Deletes the record, and returns whether it existed. */
  public boolean delete(byte[] key) {
    return session.write(table.delete(key), NOT_FOUND).ok();
  }

  /** Like {@link #delete(byte[])}. */
  public boolean delete(String key) {
    return delete(Call.utf8(key));
  }

  /**
   * Deletes the record if it is at {@code revision}.
   *
   * @throws ConflictException if it is not
   */
  public void delete(byte[] key, long revision) {
    write(key, table.delete(key), WriteOptions.ifRevision(revision));
  }

  /** Like {@link #delete(byte[], long)}. */
  public void delete(String key, long revision) {
    delete(Call.utf8(key), revision);
  }

  /**
   * Lets the record expire after {@code ttl}, rounded up to seconds; false if it does not exist.
   */
  public boolean expire(byte[] key, Duration ttl) {
    return session.write(table.expire(key, ttl), NOT_FOUND).ok();
  }

  /** Like {@link #expire(byte[], Duration)}. */
  public boolean expire(String key, Duration ttl) {
    return expire(Call.utf8(key), ttl);
  }

  /** Removes the record's expiry; false if it has none, or does not exist. */
  public boolean persist(byte[] key) {
    return session.write(table.persist(key), NOT_FOUND, "no-expiry").ok();
  }

  /** Like {@link #persist(byte[])}. */
  public boolean persist(String key) {
    return persist(Call.utf8(key));
  }

  /**
   * The records in the order of their keys. One that exists throughout is returned exactly once.
   */
  public Entries range(Range range) {
    Call call =
        range
            .narrow(table.call("range"))
            .with("reverse", String.valueOf(range.isDescending()))
            .with("limit", PAGE);
    return new Entries(() -> {
      CursorPages pages = new CursorPages();
      return new Entries.Pages(
          pages::hasNext,
          () -> {
            JSONArray records = pages.next(cursor -> page(call, cursor)).getJSONArray("records");
            return IntStream.range(0, records.size())
                .mapToObj(records::getJSONObject)
                .map(table::entry)
                .toList();
          });
    });
  }

  /** The number of records. */
  public long count(Range range) {
    Call call = range.narrow(table.call("range")).with("count", "true");
    return new CursorPages().sum("count", cursor -> page(call, cursor));
  }

  private String page(Call call, String cursor) {
    return session.read(call.with("cursor", cursor)).text();
  }

  /**
   * Deletes the records, and returns their number. It is not atomic, and takes as long as it needs.
   *
   * @throws OutcomeUnknownException also if only some were deleted; the same call deletes the
   *     others
   */
  public long deleteRange(Range range) {
    Call call = range.delete(table.call("delrange"));
    CursorPages steps = new CursorPages();
    return session.deleteInSteps(
        () ->
            steps
                .next(cursor ->
                    session.write(cursor.isEmpty() ? call : call.with("cursor", cursor)).text())
                .getLongValue("deleted"),
        steps::hasNext);
  }

  /** Follows the changes of {@link Range#all} records, or of those with a {@link Range#prefix}. */
  public Watch watch(Range range, Watch.Start start) {
    return Watch.open(session, range.watch(table.watch()), start);
  }

  /** Follows the changes of one record. */
  public Watch watch(byte[] key, Watch.Start start) {
    if (key.length == 0) {
      throw new IllegalArgumentException("the key is empty");
    }
    return Watch.open(session, table.watch().with("key", key), start);
  }

  /** Like {@link #watch(byte[], Watch.Start)}. */
  public Watch watch(String key, Watch.Start start) {
    return watch(Call.utf8(key), start);
  }

  /** A condition needs a transaction, since {@code hustdb.strict} ignores {@code If-Match}. */
  final void write(byte[] key, Call call, WriteOptions options) {
    Op write = options.applyTo(new Op(call, true));
    Optional<Condition> condition = options.condition(table.exists(key));
    if (condition.isEmpty()) {
      session.write(write.call());
    } else if (!new Transaction(session).when(condition.get()).then(write).commit().succeeded()) {
      throw new ConflictException(call.route() + ": the record is not as the condition requires");
    }
  }
}
