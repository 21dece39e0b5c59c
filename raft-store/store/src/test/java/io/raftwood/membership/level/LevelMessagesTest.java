package io.raftwood.membership.level;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.fixtures.Formations;
import io.raftwood.fixtures.TotalDecoder;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class LevelMessagesTest {
  private final SplittableRandom random = new SplittableRandom(32);

  @Test
  void keepTheirBytes() {
    LevelRequest question = new LevelRequest(Formations.incarnation(0xab), 2);
    assertThat(question.encode()).isEqualTo(Bytes.fromHex("01" + "0".repeat(30) + "ab" + "0002"));
    assertThat(LevelRequest.decode(question.encode())).isEqualTo(question);
    LevelResponse reply = new LevelResponse("n1", Formations.incarnation(0xcd), 3, 2, 300);
    assertThat(reply.encode())
        .isEqualTo(
            Bytes.fromHex("01" + "026e31" + "0".repeat(30) + "cd" + "0003" + "0002" + "ac02"));
    assertThat(LevelResponse.decode(reply.encode())).isEqualTo(reply);
  }

  @Test
  void whateverIsDamagedIsReadOrRefused() {
    new TotalDecoder(LevelRequest::decode, MalformedBytesException.class)
        .survivesDamage(new LevelRequest(Formations.incarnation(1), 2).encode(), random, 2_000);
    new TotalDecoder(LevelResponse::decode, MalformedBytesException.class)
        .survivesDamage(
            new LevelResponse("n1", Formations.incarnation(1), 2, 2, 5).encode(), random, 2_000);
  }
}
