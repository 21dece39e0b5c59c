package io.raftwood.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSONObject;
import io.raftwood.backup.ArchivePage;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.CliRun;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordItem;
import io.raftwood.kv.RecordKind;
import io.raftwood.kv.redis.DatabaseItem;
import io.raftwood.server.http.RunningEndpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupRestoreTest {
  @TempDir Path directory;

  @Test
  void aTableOfTwoKindsIsNamedAndFailsTheRestoreAndTheImport() throws IOException {
    Path file = directory.resolve("backup");
    Bytes table = Bytes.utf8("both");
    try (BackupWriter writer = new BackupWriter(file)) {
      part(writer, "data-0", RecordId.field(table, Bytes.of('a')));
      part(
          writer,
          "data-1",
          RecordId.member(table, Bytes.of('b')),
          RecordId.member(table, Bytes.of('c')),
          RecordId.member(Bytes.utf8("plain"), Bytes.of('d')));
      // A table of the same name in another database is no conflict.
      RecordId other = RecordId.member(table, Bytes.of('e'));
      Bytes item =
          new DatabaseItem(3, new RecordItem(other, 1, 1, 0, Bytes.EMPTY).encode()).encode();
      writer.page(ArchivePage.encodeItems(List.of(item)), 1);
      writer.endPart("data-2", 1);
      writer.finish(JSONObject.of("groups", List.of(Map.of("revision", 1))));
    }
    try (RunningEndpoint node = RunningEndpoint.start()) {
      node.isListed();
      CliRun restore = CliRun.of("backup", "restore", file.toString(), "-e", node.address());
      assertThat(restore.exitCode()).isEqualTo(1);
      assertThat(restore.out()).contains("3 written");
      assertThat(restore.err())
          .contains("not restored", "2 items", "table both has 1 hash field and 2 set members")
          .doesNotContain("plain");

      Bytes line = Bytes.utf8("{\"kind\":\"member\",\"table\":\"both\",\"member\":\"b\"}");
      CliRun imported = CliRun.withInput(line.toArray(), "import", "-", "-e", node.address());
      assertThat(imported.exitCode()).isEqualTo(1);
      assertThat(imported.err()).contains("not imported", "1 record that the cluster has rejected");
    }
  }

  @Test
  void missingUsersAreNamedWithTheirRights() throws IOException {
    Path file = directory.resolve("backup");
    List<JSONObject> users =
        List.of(
            JSONObject.of(
                "name", "shop", "roles", List.of("read", "write"), "databases", List.of(1, 3)),
            JSONObject.of("name", "news", "roles", List.of("read"), "channels", List.of("it's.*")),
            JSONObject.of("name", "deaf", "roles", List.of("read"), "channels", List.of()));
    try (BackupWriter writer = new BackupWriter(file)) {
      writer.finish(JSONObject.of("groups", List.of(Map.of("revision", 1)), "users", users));
    }
    try (RunningEndpoint node = RunningEndpoint.start()) {
      node.isListed();
      assertThat(CliRun.of("backup", "restore", file.toString(), "-e", node.address()).out())
          .contains(
              "user add shop --role read,write --databases 1,3\n",
              "user add news --role read --channels 'it'\\''s.*'\n",
              "user add deaf --role read --channels none\n");
    }
  }

  @Test
  void usersThatAreRefusedDoNotKeepTheRestoreFromEnding() throws IOException {
    Path file = directory.resolve("backup");
    try (BackupWriter writer = new BackupWriter(file)) {
      writer.finish(JSONObject.of("groups", List.of(Map.of("revision", 1)), "passwords", "ff"));
    }
    try (RunningEndpoint node = RunningEndpoint.start()) {
      node.isListed();
      CliRun restore = CliRun.of("backup", "restore", file.toString(), "-e", node.address());
      assertThat(restore.exitCode()).isEqualTo(1);
      assertThat(restore.out()).contains("0 written");
      assertThat(restore.err()).contains("not restored", "users");
    }
  }

  private static void part(BackupWriter writer, String group, RecordId... ids) throws IOException {
    List<Bytes> items =
        Stream.of(ids)
            .map(id ->
                new RecordItem(
                        id, 1, 1, 0, id.kind() == RecordKind.HASH_FIELD ? id.name() : Bytes.EMPTY)
                    .encode())
            .toList();
    writer.page(ArchivePage.encodeItems(items), items.size());
    writer.endPart(group, 1);
  }
}
