package io.raftwood.raft.jraft.request;

import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexResponse;
import com.google.protobuf.UnknownFieldSet;
import java.util.List;
import java.util.OptionalLong;

/**
 * The leader's clock in its response to a request for a read index. With it a follower can tell
 * whether a record has ended. It is a field that JRaft's own message does not have.
 */
public final class ReadIndexClock {
  /** Far from the numbers of JRaft's fields. */
  private static final int FIELD = 1000;

  private ReadIndexClock() {}

  /** A replica that can tell its clock. */
  public interface Source {
    /** The group's time now; empty if this replica does not lead, or must not tell it. */
    OptionalLong leaderMillis();
  }

  static ReadIndexResponse add(ReadIndexResponse response, long millis) {
    UnknownFieldSet.Field clock = UnknownFieldSet.Field.newBuilder().addVarint(millis).build();
    return response.toBuilder()
        .setUnknownFields(UnknownFieldSet.newBuilder().addField(FIELD, clock).build())
        .build();
  }

  public static OptionalLong of(ReadIndexResponse response) {
    List<Long> clocks = response.getUnknownFields().getField(FIELD).getVarintList();
    return clocks.isEmpty() ? OptionalLong.empty() : OptionalLong.of(clocks.get(0));
  }
}
