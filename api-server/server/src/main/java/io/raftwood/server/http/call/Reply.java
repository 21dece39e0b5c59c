package io.raftwood.server.http.call;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.Replicated;
import io.raftwood.server.client.Outcome;
import java.util.List;

/**
 * A handler's result; the outcome table decides which parts reach the response, and how.
 *
 * @param outcome how the request ended
 * @param detail what the outcome is about; may be empty
 * @param version of the record; used where the table says {@code value}
 * @param keys the {@code Keys} header: number of elements of a listing; negative = none
 * @param ttl seconds that the record has left; 0 = not reported
 * @param copies of the record; used where the table says {@code synced}, {@code both} or {@code
 *     pair}
 * @param body used where the table says {@code own} or {@code pair}
 * @param more pieces that follow the body: the heap may have no space for one array of them all
 * @param revision that of the record's last write; 0 = not reported
 */
public record Reply(
    Outcome outcome,
    String detail,
    long version,
    int keys,
    Freshness freshness,
    long ttl,
    Copies copies,
    Bytes body,
    String contentType,
    List<Bytes> more,
    long revision) {
  /** The content type of hustdb's responses. */
  public static final String TEXT = "text/plain";

  private static final String GZIP = "gzip";
  private static final long MILLIS = 1000;

  /**
   * The freshness of a read.
   *
   * @param appliedIndex the {@code Raft-Applied} header; negative = none
   * @param stale whether {@code Stale: true} is sent
   */
  public record Freshness(long appliedIndex, boolean stale) {
    /** No freshness headers. */
    static final Freshness UNSAID = new Freshness(-1, false);
  }

  /**
   * The state of a record's replicas.
   *
   * @param lagging HTTP addresses of the nodes whose copies are not up to date
   * @param version2 the version of the second of two copies
   * @param offset where the second of two values begins in the body
   */
  public record Copies(List<String> lagging, long version2, int offset) {
    /** No replica headers. */
    static final Copies UNSAID = new Copies(List.of(), 0, 0);
  }

  /** A bare outcome. */
  public static Reply of(Outcome outcome) {
    return of(outcome, "");
  }

  /** An outcome about {@code detail}. */
  public static Reply of(Outcome outcome, String detail) {
    return new Reply(
        outcome,
        detail,
        0,
        -1,
        Freshness.UNSAID,
        0,
        Copies.UNSAID,
        Bytes.EMPTY,
        TEXT,
        List.of(),
        0);
  }

  /** An outcome with the record's version. */
  public static Reply version(Outcome outcome, long version) {
    return new Reply(
        outcome,
        "",
        version,
        -1,
        Freshness.UNSAID,
        0,
        Copies.UNSAID,
        Bytes.EMPTY,
        TEXT,
        List.of(),
        0);
  }

  /** A record's value with its version. */
  public static Reply value(long version, Bytes value) {
    return new Reply(
        Outcome.OK, "", version, -1, Freshness.UNSAID, 0, Copies.UNSAID, value, TEXT, List.of(), 0);
  }

  /** An outcome with a body. */
  public static Reply body(Outcome outcome, Bytes body, String contentType) {
    return new Reply(
        outcome, "", 0, -1, Freshness.UNSAID, 0, Copies.UNSAID, body, contentType, List.of(), 0);
  }

  /** A success whose body is compressed already. */
  public static Reply gzipped(Bytes body, String contentType) {
    return new Reply(
        Outcome.OK,
        GZIP,
        0,
        -1,
        Freshness.UNSAID,
        0,
        Copies.UNSAID,
        body,
        contentType,
        List.of(),
        0);
  }

  public boolean isGzipped() {
    return outcome == Outcome.OK && detail.equals(GZIP);
  }

  /** A success whose body is all of {@code pieces}, at least one. */
  public static Reply pieces(List<Bytes> pieces, String contentType) {
    return new Reply(
        Outcome.OK,
        "",
        0,
        -1,
        Freshness.UNSAID,
        0,
        Copies.UNSAID,
        pieces.get(0),
        contentType,
        pieces.subList(1, pieces.size()),
        0);
  }

  /** The length of the pieces that follow the body. */
  public int moreBytes() {
    return more.isEmpty() ? 0 : more.stream().mapToInt(Bytes::length).sum();
  }

  /** A listing of {@code keys} elements. */
  public static Reply listing(int keys, Bytes json) {
    return new Reply(
        Outcome.OK, "", 0, keys, Freshness.UNSAID, 0, Copies.UNSAID, json, TEXT, List.of(), 0);
  }

  /** A copy with another body. */
  public Reply with(Bytes value) {
    return new Reply(
        outcome, detail, version, keys, freshness, ttl, copies, value, contentType, more, revision);
  }

  /** A copy with the freshness of {@code found}, if the read was local or stale. */
  public Reply freshAs(Replicated<?> found, ReadConsistency asked) {
    boolean said = asked == ReadConsistency.LOCAL || found.stale();
    return said ? read(found.appliedIndex(), found.stale()) : this;
  }

  /** A copy with the freshness headers. */
  public Reply read(long index, boolean isStale) {
    Freshness said = new Freshness(index, isStale);
    return new Reply(
        outcome, detail, version, keys, said, ttl, copies, body, contentType, more, revision);
  }

  /** Two copies that differ: their versions, 0 = there is none, and their values. */
  public static Reply pair(
      Outcome outcome, long version1, long version2, Bytes value1, Bytes value2) {
    Copies both = new Copies(List.of(), version2, value1.length());
    Bytes values = value1.concat(value2);
    return new Reply(
        outcome, "", version1, -1, Freshness.UNSAID, 0, both, values, TEXT, List.of(), 0);
  }

  /** A copy with the record's remaining time to live. */
  public Reply expiring(long millisLeft) {
    long seconds = (millisLeft + MILLIS - 1) / MILLIS;
    return new Reply(
        outcome,
        detail,
        version,
        keys,
        freshness,
        seconds,
        copies,
        body,
        contentType,
        more,
        revision);
  }

  /** A copy with the revision of the record. */
  public Reply at(long written) {
    return new Reply(
        outcome, detail, version, keys, freshness, ttl, copies, body, contentType, more, written);
  }

  /** A copy with another outcome, and without the body. */
  public Reply as(Outcome other) {
    return new Reply(
        other, "", version, keys, freshness, ttl, copies, Bytes.EMPTY, TEXT, List.of(), revision);
  }

  /** A copy that names the nodes whose replicas lag. */
  public Reply lagging(List<String> nodes) {
    if (nodes.isEmpty()) {
      return this;
    }
    Copies said = new Copies(nodes, copies.version2(), copies.offset());
    return new Reply(
        outcome, detail, version, keys, freshness, ttl, said, body, contentType, more, revision);
  }
}
