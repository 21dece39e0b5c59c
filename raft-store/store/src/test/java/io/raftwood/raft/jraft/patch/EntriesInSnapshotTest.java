package io.raftwood.raft.jraft.patch;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.RaftOutter.EntryMeta;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.google.protobuf.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * A replica has the snapshot of entry 10 in term 2 and nothing else, and its leader an older one.
 */
class EntriesInSnapshotTest {
  private static final AppendEntriesRequest BEHIND_THE_LEADERS_SNAPSHOT =
      AppendEntriesRequest.newBuilder()
          .setGroupId("data-0")
          .setServerId("leader")
          .setPeerId("replica")
          .setTerm(3)
          .setPrevLogIndex(7)
          .setPrevLogTerm(1)
          .setCommittedIndex(10)
          .addEntries(entry(1, 2))
          .addEntries(entry(2, 0))
          .addEntries(entry(2, 3))
          .addEntries(entry(3, 1))
          .addEntries(entry(3, 2))
          .setData(ByteString.copyFromUtf8("aabbbcdd"))
          .build();

  private final LogFixture log = new LogFixture();

  EntriesInSnapshotTest() {
    log.snapshot(10, 2);
  }

  @AfterEach
  void close() throws InterruptedException {
    log.close();
  }

  private static EntryMeta entry(long term, int bytes) {
    return EntryMeta.newBuilder()
        .setType(EntryType.ENTRY_TYPE_DATA)
        .setTerm(term)
        .setDataLen(bytes)
        .build();
  }

  @Test
  void jraftDoesNotKnowTheEntryBeforeThem() {
    assertThat(log.plain.getTerm(7)).isZero();
    assertThat(log.plain.getTerm(10)).isEqualTo(2);
  }

  @Test
  void whatTheSnapshotHoldsIsPassedOver() {
    AppendEntriesRequest rest = log.mended.unknown(BEHIND_THE_LEADERS_SNAPSHOT);
    assertThat(rest.getPrevLogIndex()).isEqualTo(10);
    assertThat(rest.getPrevLogTerm()).isEqualTo(2);
    assertThat(rest.getEntriesList()).containsExactly(entry(3, 1), entry(3, 2));
    assertThat(rest.getData().toStringUtf8()).isEqualTo("cdd");
  }

  @Test
  void aQuestionWithoutEntriesIsAnsweredForTheSnapshot() {
    AppendEntriesRequest probe =
        BEHIND_THE_LEADERS_SNAPSHOT.toBuilder().clearEntries().setData(ByteString.EMPTY).build();
    AppendEntriesRequest rest = log.mended.unknown(probe);
    assertThat(rest.getPrevLogIndex()).isEqualTo(10);
    assertThat(rest.hasData()).as("else it counts as a heartbeat").isTrue();
  }

  @Test
  void entriesThatAreAllInTheSnapshotLeaveNone() {
    AppendEntriesRequest two =
        BEHIND_THE_LEADERS_SNAPSHOT.toBuilder()
            .clearEntries()
            .addEntries(entry(1, 2))
            .addEntries(entry(2, 1))
            .setData(ByteString.copyFromUtf8("aab"))
            .build();
    AppendEntriesRequest rest = log.mended.unknown(two);
    assertThat(rest.getPrevLogIndex()).isEqualTo(10);
    assertThat(rest.getEntriesList()).isEmpty();
    assertThat(rest.getData()).isEqualTo(ByteString.EMPTY);
  }

  @Test
  void whatBeginsBehindTheSnapshotOrIsAnotherEntryStaysAsItIs() {
    AppendEntriesRequest behind =
        BEHIND_THE_LEADERS_SNAPSHOT.toBuilder().setPrevLogIndex(10).setPrevLogTerm(2).build();
    assertThat(log.mended.unknown(behind)).isSameAs(behind);
    AppendEntriesRequest other =
        BEHIND_THE_LEADERS_SNAPSHOT.toBuilder().setEntries(2, entry(1, 3)).build();
    assertThat(log.mended.unknown(other)).isSameAs(other);
  }
}
