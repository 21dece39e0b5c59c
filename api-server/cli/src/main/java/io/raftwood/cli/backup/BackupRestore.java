package io.raftwood.cli.backup;

import io.raftwood.backup.ArchivePage;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.client.RequestWindow;
import io.raftwood.cli.client.RequestWindow.Names;
import io.raftwood.cli.client.ResponseBody;
import io.raftwood.cli.client.Target;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.Gaps;
import io.raftwood.cli.command.Plural;
import io.raftwood.client.transport.Retry;
import io.raftwood.kv.redis.DatabaseItem;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.redis.machine.script.LibraryArchive;
import io.raftwood.redis.script.Library;
import io.raftwood.server.response.ImportResponse;
import java.io.IOException;
import java.io.PrintWriter;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** {@code raftwood backup restore}. Not thread-safe. */
final class BackupRestore {
  private static final int ID_BYTES = 16;
  private static final Duration HARMLESS_LEAD = Duration.ofMinutes(1);

  private final CommandSession session;
  private final TransferProgress pace;
  private final PrintWriter out;
  private final KindConflicts conflicts = new KindConflicts();
  private final Gaps gaps = new Gaps();
  private long written;
  private long kept;
  private long expired;
  private long refused;

  BackupRestore(CommandSession session, TransferProgress pace, PrintWriter out) {
    this.session = session;
    this.pace = pace;
    this.out = out;
  }

  /** Verifies every byte of a backup and returns its manifest. */
  static Manifest verify(BackupReader reader, TransferProgress pace) throws IOException {
    Manifest manifest = reader.manifest();
    pace.expect(reader.size());
    for (Manifest.Part part : manifest.parts()) {
      reader.read(part, (payload, items) -> pace.passed("verifying", payload.length() + 4L, items));
    }
    return manifest;
  }

  /**
   * Restores a verified backup and returns the exit code.
   *
   * @param dropLead whether to subtract the lead of its replicated time over the wall clock
   */
  int run(BackupReader reader, Manifest manifest, boolean dropLead) throws IOException {
    TimeShift shift = dropLead ? TimeShift.of(manifest, Instant.now()) : TimeShift.NONE;
    long clock = shift.clockMillis(manifest);
    warnOfLead(clock);
    ClusterSummary cluster = ClusterSummary.ask(session);
    String id = id(manifest, cluster, dropLead);
    // From one group into several is like a first split: unused databases keep their default pins.
    boolean grows = manifest.views().size() == 1 && cluster.groups().size() > 1;
    session.send(
        request("begin", id)
            .with("unused", grows ? UnusedDatabases.in(reader, manifest) : "")
            .with("revision", manifest.highest("revision"))
            .with("clock", clock)
            .with("hash-tags", String.valueOf(manifest.hashTags()))
            .with(
                "pins",
                manifest.pins().entrySet().stream()
                    .map(pin -> pin.getKey() + ":" + pin.getValue())
                    .collect(Collectors.joining(","))));
    pace.expect(reader.size());
    for (Manifest.Part part : manifest.parts()) {
      ApiRequest request =
          request("put", id)
              .with("family", part.family())
              .with("redis-alone", String.valueOf(manifest.redisAlone()));
      // Parts do not overlap: if a table has another kind in each, the first one counts.
      try (RequestWindow window = new RequestWindow()) {
        reader.read(
            part, (payload, items) -> put(window, request, part, shift.page(part, payload), items));
      }
    }
    // Behind the data, which is not to be evicted half restored; before the end, so that it
    // resumes.
    new SavedSettings(session).restore(manifest.json(), gaps);
    // Last, so that no application logs in to half of its data.
    SavedUsers.restore(session, manifest.json(), out, gaps);
    MissingUsers missing = MissingUsers.ask(session, manifest);
    session.send(request("end", id));
    report(cluster, shift);
    missing.print(out);
    if (refused > 0) {
      gaps.add(refusals(conflicts.find(reader, manifest)));
    }
    missingSlots(manifest).ifPresent(gaps::add);
    gaps.requireNone("not restored");
    return ExitCode.OK;
  }

  private void warnOfLead(long clockMillis) {
    Duration lead = Duration.between(Instant.now(), Instant.ofEpochMilli(clockMillis));
    if (lead.compareTo(HARMLESS_LEAD) > 0) {
      session.warn(
          "raftwood: warning: the backup's time is "
              + lead.toSeconds()
              + " s ahead of this machine's clock, and the cluster takes that over; to avoid it,"
              + " restore into a new cluster with --drop-lead");
    }
  }

  /** Rejects a backup with missing slots: older versions do not notice a split while saving. */
  static void requireAllSlots(Manifest manifest) {
    Optional<String> missing = missingSlots(manifest);
    if (missing.isPresent()) {
      throw new CommandFailedException(ExitCode.FAILED, missing.get());
    }
  }

  static Optional<String> missingSlots(Manifest manifest) {
    return Optional.of(manifest.missingSlots())
        .filter(slots -> slots > 0)
        .map(slots ->
            "the backup lacks the data of "
                + Plural.of(slots, "slot")
                + ": an older version of this command saved it while a group split");
  }

  /** A deterministic restore ID, so that an interrupted restore can resume. */
  private static String id(Manifest manifest, ClusterSummary cluster, boolean dropLead) {
    MessageDigest digest = BackupFile.sha256();
    digest.update(manifest.encode().unsafeArray());
    digest.update(Bytes.utf8(cluster.id() + (dropLead ? " without lead" : "")).unsafeArray());
    return Bytes.wrap(digest.digest()).slice(0, ID_BYTES).toHex();
  }

  static ApiRequest request(String call, String id) {
    return ApiRequest.post("/admin/restore/" + call, Target.CLUSTER, Retry.SEQUENTIAL)
        .writing()
        .with("id", id);
  }

  private void put(
      RequestWindow window, ApiRequest request, Manifest.Part part, Bytes page, int items) {
    window.send(
        part.hasRecords() ? dividedObjects(page) : new Names().add(part.family()),
        page.length(),
        () -> ResponseBody.read(session.send(request.withBody(page)).text(), ImportResponse.class),
        counts -> count(part, page, counts));
    pace.passed(part.content() + " of " + part.group(), page.length() + 4L, items);
  }

  /** A part has each name once, so pages share only the objects that begin or end them. */
  private static Names dividedObjects(Bytes page) {
    Names names = new Names();
    List<Bytes> items = ArchivePage.decodeItems(page);
    try {
      for (Bytes end : items.isEmpty() ? items : List.of(items.getFirst(), items.getLast())) {
        Bytes item = DatabaseItem.decode(end).item();
        if (ElementItem.isOne(item)) {
          names.add(ElementItem.decode(item).object().hashCode());
        }
      }
    } catch (MalformedBytesException _) {
      // Only a newer node can read these items, so their pages go one by one.
      names.add(0);
    }
    return names;
  }

  private void count(Manifest.Part part, Bytes payload, ImportResponse counts) {
    written += counts.written();
    kept += counts.kept();
    expired += counts.expired();
    refused += counts.refused();
    if (part.hasRecords() && counts.refused() > 0) {
      conflicts.suspect(payload);
    }
    if (part.hasLibraries() && counts.refused() > 0) {
      String name = Library.nameOf(LibraryArchive.text(ArchivePage.decodeItems(payload).get(0)));
      gaps.add(
          "the library "
              + name
              + ": those that clients have loaded here"
              + " have one of its functions, or leave it no space");
    }
  }

  private void report(ClusterSummary cluster, TimeShift shift) {
    pace.end();
    new TreeMap<>(shift.leads())
        .forEach((group, lead) -> out.println(group + ": dropped a lead of " + lead / 1000 + " s"));
    out.printf(
        Locale.ROOT,
        "restored into cluster %s: %d written, %d there already, %d expired, %.1f s%n",
        cluster.id(),
        written,
        kept,
        expired,
        pace.seconds());
    out.flush();
  }

  private String refusals(List<String> tables) {
    return Plural.of(refused, "item")
        + ": "
        + (tables.isEmpty()
            ? "a client created a table, tree or function of the same name during the restore"
            : "groups of the backup that are merged here have tables of the same name but different"
                + " kinds. A new cluster with the slot ranges of the backup takes them all\n  "
                + String.join("\n  ", tables));
  }
}
