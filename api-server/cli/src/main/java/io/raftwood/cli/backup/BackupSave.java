package io.raftwood.cli.backup;

import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.backup.ArchivePage;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.Plural;
import io.raftwood.raft.Family;
import io.raftwood.redis.machine.script.LibraryArchive;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** {@code raftwood backup save}. Not thread-safe. */
final class BackupSave {
  private static final double MIB = 1 << 20;

  private final CommandSession session;
  private final TransferProgress pace;
  private final PrintWriter out;
  private final Optional<PastMoment> at;
  private final SavedUsers users;

  BackupSave(
      CommandSession session,
      TransferProgress pace,
      PrintWriter out,
      Optional<PastMoment> at,
      SavedUsers users) {
    this.users = users;
    this.session = session;
    this.pace = pace;
    this.out = out;
    this.at = at;
  }

  /** Writes {@code file} and returns the exit code. */
  int run(Path file, BackupOutput.Check check) throws IOException {
    if (Files.exists(file)) {
      throw new CommandFailedException(
          ExitCode.FAILED, file + " already exists: choose another name");
    }
    return run(new BackupWriter(new BackupOutput.ToFile(file, check)), file.toString());
  }

  /** Writes and closes {@code writer}, whose output is called {@code name}. */
  int run(BackupWriter writer, String name) throws IOException {
    try (writer) {
      if (at.isPresent()) {
        savePast(at.get(), writer, name);
      } else {
        ClusterReader.run(session, source -> report(name, save(source, writer), writer.size()));
      }
    } catch (BackupOutput.CannotRewindException e) {
      throw new CommandFailedException(
          ExitCode.UNAVAILABLE,
          "a backup to "
              + name
              + " cannot start over: discard what was written, and run the command again");
    }
    return ExitCode.OK;
  }

  private Manifest save(ClusterReader source, BackupWriter writer) throws IOException {
    ClusterSummary cluster = source.cluster();
    JSONObject facts = facts(cluster);
    JSONArray views = new JSONArray();
    if (pace.isShown()) {
      pace.expectItems(pace.items() + items(cluster));
    }
    writer.rewind(0);
    for (ClusterSummary.Group group : cluster.groups()) {
      source.read(group, copying(group.name(), writer, views));
    }
    facts.put("pointInTime", true);
    facts.put("groups", views);
    return writer.finish(facts);
  }

  private void savePast(PastMoment moment, BackupWriter writer, String name) throws IOException {
    ClusterSummary cluster = ClusterSummary.ask(session);
    PastReader source = new PastReader(session, pace, cluster, moment);
    JSONObject facts = facts(cluster);
    JSONArray views = new JSONArray();
    writer.rewind(0);
    try {
      for (ClusterSummary.Group group : source.groups()) {
        source.read(group, copying(group.name(), writer, views));
      }
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    facts.put("at", source.positions());
    facts.put("pointInTime", cluster.groups().size() == 1);
    facts.put("groups", views);
    report(name, writer.finish(facts), writer.size());
    out.println("positions: " + source.positions());
    out.flush();
    source.gaps().requireNone(name + " is saved, but not all of it is of that moment");
  }

  private ClusterReader.GroupTask copying(String group, BackupWriter writer, JSONArray views) {
    int before = writer.parts();
    return (node, reader) -> {
      writer.rewind(before);
      views.add(read(node, reader, group, writer));
    };
  }

  private JSONObject facts(ClusterSummary cluster) {
    JSONObject facts = new JSONObject();
    facts.put("created", Instant.now().toString());
    facts.put("cluster", cluster.map());
    users.save(session, facts);
    if (at.isEmpty()) {
      // Today's limit may be the mistake that is to be undone: a restore would evict the keys
      // again.
      new SavedSettings(session).saveLimits(facts);
    }
    new SavedSettings(session).saveJson(facts);
    return facts;
  }

  /** Estimates the item count; a group that is unreachable now counts as empty. */
  private long items(ClusterSummary cluster) {
    long items = 0;
    for (ClusterSummary.Group group : cluster.groups()) {
      if (group.hosts().isEmpty()) {
        continue;
      }
      String endpoint = cluster.addresses().get(group.hosts().get(0));
      try (GroupReader reader = GroupReader.open(session, endpoint, group.name())) {
        items += reader.view().getLongValue("items");
      } catch (CommandFailedException e) {
        // Only the estimate suffers: reading the group retries, on other nodes too.
      }
    }
    return items;
  }

  private JSONObject read(String node, GroupReader reader, String group, BackupWriter writer)
      throws IOException {
    List<Bytes> libraries = reader.libraries();
    // No empty part, which earlier releases would not know. A restore sends each page by itself.
    if (!libraries.isEmpty()) {
      for (Bytes text : libraries) {
        write(writer, group, new ArchivePage(List.of(LibraryArchive.item(text)), Optional.empty()));
      }
      writer.endPart(group, Family.REDIS.id());
    }
    for (int family : Manifest.FAMILIES) {
      reader.readAsStored(family, page -> write(writer, group, page));
      writer.endPart(group, family);
    }
    JSONObject view = new JSONObject(reader.view());
    view.remove("view");
    view.remove("items");
    view.remove(RestoreAbort.RESTORE);
    view.put("node", node);
    return view;
  }

  private void write(BackupWriter writer, String group, ArchivePage page) {
    try {
      if (!page.items().isEmpty()) {
        Bytes payload = ArchivePage.encodeItems(page.items());
        writer.page(payload, page.items().size());
        pace.passed(group, payload.length(), page.items().size());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void report(String name, Manifest manifest, long bytes) {
    pace.end();
    long libraries = manifest.items(Family.REDIS.id());
    out.printf(
        Locale.ROOT,
        "saved %s%s and %s from %s to %s: %.1f MiB, %.1f s%n",
        Plural.of(manifest.items(Manifest.FAMILIES.get(0)), "record"),
        libraries == 0 ? "" : ", " + libraries + (libraries == 1 ? " library" : " libraries"),
        Plural.of(manifest.items(Manifest.FAMILIES.get(1)), "tree item"),
        Plural.of(manifest.views().size(), "group"),
        name,
        bytes / MIB,
        pace.seconds());
    out.flush();
  }
}
