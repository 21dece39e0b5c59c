package io.raftwood.watch;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.change.ChangePosition;
import io.raftwood.change.EncodedChanges;

/**
 * The reply to a {@link ChangeRequest}, specified in {@code docs/internals/formats}. Tags are never
 * reused: 1 page, 2 too old, 3 not here, 4 query result, 5 query result with a slot epoch.
 */
sealed interface ChangeReply {
  int FORMAT = 1;
  int PAGE = 1;
  int TOO_OLD = 2;
  int NOT_HERE = 3;
  int SERVED = 4;
  int SERVED_IN_EPOCH = 5;

  Bytes encode();

  /**
   * Changes.
   *
   * @param next where to resume
   * @param end whether there is nothing after {@code next}
   */
  record Page(ChangePosition next, boolean end, EncodedChanges changes) implements ChangeReply {
    @Override
    public Bytes encode() {
      Bytes encoded = changes.encoded();
      ByteWriter out = new ByteWriter(15 + encoded.length()).u8(FORMAT).u8(PAGE);
      ChangeRequest.writePlace(out, next);
      return out.u8(end ? 1 : 0).raw(encoded).toBytes();
    }
  }

  /** The replica has changes from {@code begin} on only. */
  record TooOld(ChangePosition begin) implements ChangeReply {
    @Override
    public Bytes encode() {
      ByteWriter out = new ByteWriter(14).u8(FORMAT).u8(TOO_OLD);
      ChangeRequest.writePlace(out, begin);
      return out.toBytes();
    }
  }

  /** There is no replica of the group. */
  record NotHere() implements ChangeReply {
    @Override
    public Bytes encode() {
      return Bytes.of(FORMAT, NOT_HERE);
    }
  }

  /** A query's result, with the position and slot epoch of its snapshot. */
  record Served(ChangePosition place, int slotEpoch, Bytes result) implements ChangeReply {
    @Override
    public Bytes encode() {
      ByteWriter out = new ByteWriter(18 + result.length()).u8(FORMAT);
      ChangeRequest.writePlace(out.u8(slotEpoch == 0 ? SERVED : SERVED_IN_EPOCH), place);
      if (slotEpoch != 0) {
        out.u32(slotEpoch);
      }
      return out.raw(result).toBytes();
    }
  }

  /**
   * Reads a reply.
   *
   * @throws MalformedBytesException when it is none that this version knows
   */
  static ChangeReply decode(Bytes bytes) {
    ByteReader in = new ByteReader(bytes);
    int format = in.u8();
    int tag = in.u8();
    if (format != FORMAT || tag < PAGE || tag > SERVED_IN_EPOCH) {
      throw new MalformedBytesException(
          "an answer about changes of format " + format + ", tag " + tag);
    }
    switch (tag) {
      case PAGE:
        return new Page(
            ChangeRequest.readPlace(in), ChangeRequest.readFlag(in), new EncodedChanges(in.rest()));
      case TOO_OLD:
        ChangePosition begin = ChangeRequest.readPlace(in);
        in.expectEnd();
        return new TooOld(begin);
      case NOT_HERE:
        in.expectEnd();
        return new NotHere();
      default:
        return new Served(ChangeRequest.readPlace(in), tag == SERVED ? 0 : in.u32(), in.rest());
    }
  }
}
