package io.raftwood.raft.jraft.log;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.LocalStorageOutter.StablePBMeta;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.RaftMetaStorageOptions;
import com.alipay.sofa.jraft.storage.io.ProtoBufFile;
import io.raftwood.storage.StorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A flipped bit in a replica's term and vote. */
class ChecksummedVoteTest {
  private static final int TERM = 41;
  private static final PeerId CANDIDATE = PeerId.parsePeer("127.0.0.1:9082");
  private static final int SEAL_BYTES = 36;

  @TempDir Path directory;

  private final List<StorageException> damage = new ArrayList<>();
  private Path file;

  @BeforeEach
  void vote() {
    file = directory.resolve("raft_meta");
    ChecksummedVote votes = new ChecksummedVote(directory, damage::add);
    assertThat(votes.init(new RaftMetaStorageOptions())).isTrue();
    assertThat(votes.getTerm()).isZero();
    assertThat(votes.getVotedFor().isEmpty()).isTrue();
    assertThat(votes.setTermAndVotedFor(TERM, CANDIDATE)).isTrue();
  }

  @Test
  void whatWasStoredIsReadAlsoByJRaftItself() throws IOException {
    assertRead();
    StablePBMeta read = new ProtoBufFile(file.toString()).load();
    assertThat(read.getTerm()).isEqualTo(TERM);
    assertThat(read.getVotedfor()).isEqualTo(CANDIDATE.toString());
  }

  @Test
  void aVoteOfABuildWithoutSealsIsBelieved() throws IOException {
    StablePBMeta old =
        StablePBMeta.newBuilder().setTerm(TERM).setVotedfor(CANDIDATE.toString()).build();
    assertThat(new ProtoBufFile(file.toString()).save(old, true)).isTrue();
    assertRead();
  }

  @Test
  void noFlippedBitIsBelieved() throws IOException {
    byte[] whole = Files.readAllBytes(file);
    for (int bit = 0; bit < whole.length * Byte.SIZE; bit++) {
      byte[] flipped = whole.clone();
      flipped[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
      Files.write(file, flipped);
      assertThat(opens()).as("bit %d", bit).isFalse();
    }
    assertThat(damage).hasSize(whole.length * Byte.SIZE);
  }

  @Test
  void aFileThatLostItsEndIsBelievedOnlyIfNothingButTheSealIsGone() throws IOException {
    byte[] whole = Files.readAllBytes(file);
    for (int length = 0; length < whole.length; length++) {
      Files.write(file, Arrays.copyOf(whole, length));
      assertThat(opens()).as("%d bytes", length).isEqualTo(length == whole.length - SEAL_BYTES);
    }
  }

  private boolean opens() {
    return new ChecksummedVote(directory, damage::add).init(new RaftMetaStorageOptions());
  }

  private void assertRead() {
    ChecksummedVote read = new ChecksummedVote(directory, damage::add);
    assertThat(read.init(new RaftMetaStorageOptions())).isTrue();
    assertThat(read.getTerm()).isEqualTo(TERM);
    assertThat(read.getVotedFor()).isEqualTo(CANDIDATE);
    assertThat(damage).isEmpty();
  }
}
