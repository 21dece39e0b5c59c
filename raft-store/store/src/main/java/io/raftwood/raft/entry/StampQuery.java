package io.raftwood.raft.entry;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * The query for a group's revision, and for when keys have last changed, specified in {@code
 * docs/internals/formats}. The kernel evaluates it: no machine sees it.
 */
public final class StampQuery {

  private StampQuery() {}

  /**
   * The result of the query.
   *
   * @param stamps for each set of keys, a revision after which none of them has changed
   */
  public record Result(long revision, List<Long> stamps) {}

  /** Asks for one stamp for each of {@code keySets}. */
  public static Query of(List<List<Bytes>> keySets) {
    ByteWriter writer = new ByteWriter();
    for (List<Bytes> keys : keySets) {
      writer.varint(keys.size());
      keys.forEach(writer::sized);
    }
    return new Query(Family.STAMP.id(), writer.toBytes());
  }

  /** The encoded result of the query with {@code payload}. */
  public static Bytes evaluate(Bytes payload, long revision, ToLongFunction<Bytes> stamps) {
    ByteReader reader = new ByteReader(payload);
    ByteWriter writer = new ByteWriter().varint(revision);
    while (reader.remaining() > 0) {
      long latest = 0;
      for (int keys = reader.count(reader.remaining()); keys > 0; keys--) {
        latest = Math.max(latest, stamps.applyAsLong(reader.sized()));
      }
      writer.varint(latest);
    }
    return writer.toBytes();
  }

  /** Decodes a result. */
  public static Result result(Bytes encoded) {
    ByteReader reader = new ByteReader(encoded);
    long revision = reader.varint();
    List<Long> stamps = new ArrayList<>();
    while (reader.remaining() > 0) {
      stamps.add(reader.varint());
    }
    return new Result(revision, stamps);
  }
}
