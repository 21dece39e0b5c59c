package io.raftwood.cli.transfer.hustdb;

import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.transfer.state.LeftOutKeys;
import io.raftwood.kv.RecordId;
import java.nio.file.Path;
import java.util.List;

/** The records that a run could not move as they are. Its file is the run's lock. Thread-safe. */
final class Omissions implements AutoCloseable {
  private static final int BUFFERED_MAX = 1000;

  private final LeftOutKeys keys;
  private int buffered;

  Omissions(Path state) {
    keys = new LeftOutKeys(state);
    keys.goOn(new JSONObject());
  }

  /** A key, or the table and the name with a space between them. */
  static Bytes nameOf(RecordId id) {
    return id.kind().inTable() ? id.table().concat(Bytes.utf8(" ")).concat(id.name()) : id.name();
  }

  synchronized void add(RecordId id, String why) {
    keys.add(0, nameOf(id), why);
    if (++buffered % BUFFERED_MAX == 0) {
      keys.keepIn(new JSONObject());
    }
  }

  /** A line for each reason. */
  synchronized List<String> summary() {
    keys.keepIn(new JSONObject());
    return keys.summary();
  }

  @Override
  public void close() {
    keys.close();
  }
}
