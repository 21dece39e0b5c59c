package io.raftwood.server.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.server.http.TestServer;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What clients are told, byte by byte, in whatever pieces they send. */
class DialoguesTest {
  private static TestRedis server;

  @BeforeAll
  static void start() throws IOException {
    server = new TestRedis(TestServer.settings(), new InMemoryRedis());
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  static List<Dialogue> dialogues() {
    return Dialogue.all();
  }

  @ParameterizedTest
  @MethodSource("dialogues")
  void theServerSaysWhatItShould(Dialogue dialogue) throws IOException {
    assertThat(replies(dialogue, dialogue.sent().length())).isEqualTo(dialogue.replies());
  }

  @ParameterizedTest
  @MethodSource("dialogues")
  void singleBytesHaveTheSameReplies(Dialogue dialogue) throws IOException {
    assertThat(replies(dialogue, 1)).isEqualTo(dialogue.replies());
  }

  private static String replies(Dialogue dialogue, int pieceLength) throws IOException {
    try (RespClient client = server.connect()) {
      String sent = dialogue.sent();
      for (int from = 0; from < sent.length(); from += pieceLength) {
        client.send(sent.substring(from, Math.min(sent.length(), from + pieceLength)));
      }
      if (!dialogue.closed()) {
        client.endInput();
      }
      return client.rest().replaceAll("id\r\n:\\d+", "id\r\n:#");
    }
  }
}
