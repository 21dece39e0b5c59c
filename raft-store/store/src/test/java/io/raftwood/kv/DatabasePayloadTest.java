package io.raftwood.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.kv.machine.DatabaseMachine;
import io.raftwood.kv.machine.KvMachine;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.apply.LevelGate;
import java.util.List;
import org.junit.jupiter.api.Test;

class DatabasePayloadTest {
  private static final Query QUERY = new Query(Family.KV.id(), Bytes.of(1, 2, 7));

  /** Logs have these bytes. */
  @Test
  void theDatabasePrecedesThePayloadUnlessItIs0() {
    Query wrapped = DatabasePayload.wrap(15, QUERY);
    assertThat(wrapped).isEqualTo(new Query(21, Bytes.of(1, 15, 1, 2, 7)));
    assertThat(DatabasePayload.unwrap(wrapped)).isEqualTo(QUERY);
    assertThat(DatabasePayload.wrap(0, QUERY)).isEqualTo(QUERY);
  }

  @Test
  void aPayloadOfNoDatabaseIsMalformed() {
    for (Bytes payload :
        List.of(Bytes.of(1, 0, 1), Bytes.of(1, 16, 1), Bytes.of(2, 3, 1), Bytes.of(1, 3))) {
      assertThatThrownBy(() -> DatabasePayload.decode(payload))
          .isInstanceOf(MalformedBytesException.class);
    }
  }

  @Test
  void olderNodesAreSentNone() {
    LevelGate gate = new LevelGate("the cluster", List.of(new DatabaseMachine(new KvMachine())));
    Command command = DatabasePayload.wrap(3, Command.of(Family.KV.id(), QUERY.payload()));
    assertThat(gate.refusal(command, 9)).isPresent();
    assertThat(gate.refusal(DatabasePayload.wrap(3, QUERY), 9)).isPresent();
    assertThat(gate.refusal(command, 10)).isEmpty();
  }
}
