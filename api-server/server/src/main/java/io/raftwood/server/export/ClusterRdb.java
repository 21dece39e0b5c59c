package io.raftwood.server.export;

import io.raftwood.backup.ArchivePage;
import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.peer.PeerTransport;
import io.raftwood.raft.Family;
import io.raftwood.raft.failure.DiskFullException;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.redis.machine.script.LibraryArchive;
import io.raftwood.redis.rdb.RdbVersion;
import io.raftwood.redis.rdb.RdbWriter;
import io.raftwood.server.redis.command.SyncCommands;
import io.raftwood.server.redis.command.SyncReply;
import io.raftwood.tree.structure.DatabaseTreeItem;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the reply to {@code SYNC}. That begins with the file's length and version, so the views
 * are read twice, which needs no disk space for the file.
 *
 * @param self this node's name
 * @param isUp whether a node is heard from
 * @param spareBytes what the disk of {@code spoolDirectory} takes before writes are rejected
 */
public record ClusterRdb(
    PeerTransport transport,
    Supplier<Optional<ClusterMap>> map,
    String self,
    Predicate<String> isUp,
    Path spoolDirectory,
    LongSupplier spareBytes)
    implements SyncCommands.Source {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterRdb.class);

  @Override
  public void writeTo(SyncReply reply) {
    ClusterMap known =
        map.get()
            .orElseThrow(
                () -> new GroupUnavailableException("this node does not know the cluster map yet"));
    List<String> nodes =
        known.dataGroups().stream()
            .flatMap(group -> group.voters().stream())
            .distinct()
            .filter(isUp.or(self::equals))
            .sorted(Comparator.comparing(node -> !node.equals(self)))
            .toList();
    try (ClusterViews views = new ClusterViews(transport, known, nodes)) {
      List<ClusterViews.Open> groups = views.open();
      RdbVersion version = RdbVersion.COMMON;
      OptionalLong length = measure(views, groups, version, reply);
      if (length.isEmpty()) {
        version = RdbVersion.REDIS;
        length = measure(views, groups, version, reply);
      }
      OutputStream out = reply.beginFile(length.orElseThrow(), views::keepOpen);
      try (RdbWriter writer = new RdbWriter(out, version, spoolDirectory)) {
        List<String> leftOut = write(views, groups, writer, () -> {});
        LOG.info("SYNC: {} keys for {}; left out: {}", writer.keys(), version.servers(), leftOut);
        writer.warning().ifPresent(text -> LOG.warn("SYNC: {}", text));
      }
    }
  }

  /** The file's length; empty if it needs a newer {@code version}. */
  private OptionalLong measure(
      ClusterViews views, List<ClusterViews.Open> groups, RdbVersion version, SyncReply reply) {
    try (RdbWriter trial =
        new RdbWriter(OutputStream.nullOutputStream(), version, spoolDirectory)) {
      write(views, groups, trial, reply::keepAlive);
      if (!trial.keysLeftOut().isEmpty()) {
        // The client would take the file for all keys, and has no way to learn otherwise.
        throw new SyncCommands.IncompleteFileException(
            "it would lack "
                + String.join("; ", trial.keysLeftOut())
                + ": use raftwood export --format rdb");
      }
      return trial.needsNewerVersion() ? OptionalLong.empty() : OptionalLong.of(trial.bytes());
    }
  }

  private List<String> write(
      ClusterViews views, List<ClusterViews.Open> groups, RdbWriter writer, Runnable afterPage) {
    for (ClusterViews.Open group : groups) {
      if (group.group().firstSlot() == 0) {
        views
            .page(group, Family.REDIS.id(), Bytes.EMPTY)
            .items()
            .forEach(item -> writer.addLibrary(LibraryArchive.text(item)));
      }
    }
    boolean trees = false;
    for (ClusterViews.Open group : groups) {
      Optional<Bytes> cursor = Optional.of(Bytes.EMPTY);
      while (cursor.isPresent() && !writer.needsNewerVersion()) {
        requireDiskSpace();
        ArchivePage page = views.page(group, Family.KV.id(), cursor.get());
        page.items().forEach(item -> writer.add(item, group.view().clockMillis()));
        cursor = page.next();
        afterPage.run();
      }
      trees |=
          views.page(group, Family.TREE.id(), Bytes.EMPTY).items().stream()
              .anyMatch(DatabaseTreeItem::isTree);
    }
    return writer.finish(trees);
  }

  /** A large object is spooled whole, and must not take the space that is reserved for the log. */
  private void requireDiskSpace() {
    if (spareBytes.getAsLong() == 0) {
      throw new DiskFullException(
          "this node has no disk space for temporary files; use raftwood export --format rdb");
    }
  }
}
