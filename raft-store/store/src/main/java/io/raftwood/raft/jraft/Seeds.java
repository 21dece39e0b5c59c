package io.raftwood.raft.jraft;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.raft.apply.EntryApplier;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.jraft.snapshot.FirstSnapshot;
import io.raftwood.raft.machine.Machine;
import io.raftwood.storage.DurableFiles;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.Tablet;
import io.raftwood.storage.TabletStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The seeds of a node: checkpoints of groups at the entry that split them, each kept until the new
 * group's replica has started from it. Methods throw {@link UncheckedIOException}; a fault.
 *
 * @param root has a directory for each seed, named after the new group
 */
public record Seeds(Path root) {
  private static final String TABLET = "tablet";
  private static final String ORIGIN = "origin";

  /** The name prefix of directories that are being created or deleted. */
  private static final String PARTIAL = ".";

  /** JRaft takes the term 0 for a missing entry. */
  private static final long FIRST_TERM = 1;

  /** The parent group and the split that a seed comes from. */
  public record Origin(String parent, KernelCommand.Split split) {
    private static final Layout<Origin> LAYOUT =
        f -> new Origin(f.text(Origin::parent), f.field(Origin::split, KernelCommand.Split.LAYOUT));
  }

  /** Keeps the present state of {@code tablet}, unless the seed is there already. */
  public void take(Origin origin, Tablet tablet) {
    String child = origin.split().child();
    if (has(child)) {
      return;
    }
    try {
      Path partial = root.resolve(PARTIAL + "taking-" + child);
      DurableFiles.deleteTree(partial);
      Files.createDirectories(partial);
      tablet.checkpoint(partial.resolve(TABLET));
      DurableFiles.write(partial.resolve(ORIGIN), Origin.LAYOUT.encode(origin).unsafeArray());
      DurableFiles.rename(partial, root.resolve(child));
      DurableFiles.sync(root.toAbsolutePath().getParent());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public boolean has(String group) {
    return Files.isDirectory(root.resolve(group));
  }

  public Origin origin(String group) {
    try {
      return Origin.LAYOUT.decode(
          Bytes.wrap(Files.readAllBytes(root.resolve(group).resolve(ORIGIN))));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The groups that have a seed here. */
  public List<String> groups() {
    return names().stream().filter(name -> !name.startsWith(PARTIAL)).toList();
  }

  private List<String> names() {
    if (!Files.isDirectory(root)) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(root)) {
      return entries.map(entry -> entry.getFileName().toString()).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Makes the seed of {@code group} the tablet and the first snapshot of a replica that has never
   * run here. Can be repeated until that replica starts.
   *
   * @param directories where the replica of a group keeps its Raft state
   */
  public Origin install(
      String group,
      TabletStore tablets,
      List<Machine> machines,
      Function<String, ReplicaDirectory> directories) {
    ReplicaDirectory directory = directories.apply(group);
    tablets.destroy(group);
    try (Tablet tablet = tablets.install(group, root.resolve(group).resolve(TABLET))) {
      Origin origin = origin(group);
      ReplicaDirectory parent = directories.apply(origin.parent());
      EntryApplier applier = new EntryApplier(machines);
      applier.load(tablet);
      StorageBatch batch = tablet.newBatch();
      applier.becomeChild(batch, FIRST_TERM, origin.split());
      tablet.commit(batch);
      FirstSnapshot.write(
          directory.snapshot(),
          tablet,
          Peers.configuration(origin.split().founders(), List.of()),
          parent.lastSnapshot());
      // The child inherits the parent's pending or failed audit.
      directory.set(
          ReplicaDirectory.Mark.UNVERIFIED,
          Stream.of(ReplicaDirectory.Mark.values()).anyMatch(parent::has));
      DurableFiles.sync(directory.path());
      DurableFiles.sync(directory.path().toAbsolutePath().getParent());
      return origin;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Deletes the seed of {@code group}, whose replica in {@code directory} has been started. */
  public void delete(String group, ReplicaDirectory directory) {
    try {
      DurableFiles.sync(directory.path());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    discard(group);
  }

  /** Deletes the seed of {@code group}, if there is one. */
  public void discard(String group) {
    if (!has(group)) {
      return;
    }
    try {
      Path doomed = root.resolve(PARTIAL + "deleting-" + group);
      DurableFiles.rename(root.resolve(group), doomed);
      DurableFiles.deleteTree(doomed);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Deletes what a crash has left half made or half deleted; before any replica runs. */
  public void sweep() {
    try {
      for (String name : names()) {
        if (name.startsWith(PARTIAL)) {
          DurableFiles.deleteTree(root.resolve(name));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
