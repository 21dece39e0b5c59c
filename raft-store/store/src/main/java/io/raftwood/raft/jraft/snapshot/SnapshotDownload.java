package io.raftwood.raft.jraft.snapshot;

import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.option.SnapshotCopierOptions;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotCopier;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotMetaTable;
import io.raftwood.concurrent.Daemons;
import io.raftwood.raft.jraft.snapshot.SnapshotSource.BrokenException;
import io.raftwood.storage.DamagedSnapshotException;
import io.raftwood.storage.DurableFiles;
import io.raftwood.storage.SnapshotManifest;
import io.raftwood.storage.StorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One attempt to copy the leader's snapshot, in place of JRaft's copier. It fetches the manifest
 * first, so it knows what it already has, and verifies each file as it arrives. The copy becomes
 * the stored snapshot only when all of it is verified: whoever has it loads it, now or at a start.
 */
final class SnapshotDownload extends SnapshotCopier {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotDownload.class);

  private final ChecksummedSnapshots storage;
  private final SnapshotSource source;
  private final IncomingSnapshot incoming;
  private final SnapshotCopierOptions options;
  private final Thread thread = Daemons.named("raft-download").newThread(this::run);

  SnapshotDownload(
      ChecksummedSnapshots storage,
      SnapshotSource.Address address,
      IncomingSnapshot incoming,
      SnapshotCopierOptions options) {
    this.storage = storage;
    this.incoming = incoming;
    this.options = options;
    source = new SnapshotSource(address, options.getRaftClientService(), incoming);
    setError(RaftError.EINTERNAL, "the copy did not end");
  }

  @Override
  public void start() {
    thread.start();
  }

  @Override
  public void cancel() {
    source.cancel();
  }

  @Override
  public void join() throws InterruptedException {
    thread.join();
  }

  /** JRaft calls it once, after {@link #join}, and looks at the status afterwards. */
  @Override
  public SnapshotReader getReader() {
    if (isOk() && source.isCancelled()) {
      setError(RaftError.ECANCELED, "the copy was cancelled");
    }
    return isOk() ? incoming.opened(storage.open()) : null;
  }

  @Override
  public void close() {
    cancel();
    try {
      join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void run() {
    String group = options.getGroupId();
    try {
      download();
      reset();
    } catch (BrokenException e) {
      LOG.info("{}: the copy of a snapshot was interrupted: {}", group, e.getMessage());
      setError(e.code(), "%s", e.getMessage());
    } catch (DamagedSnapshotException e) {
      LOG.warn("{}: the leader's snapshot is rejected: {}", group, e.getMessage());
      setError(ChecksummedSnapshots.REFUSED, "%s", e.getMessage());
    } catch (IOException | StorageException e) {
      // A fault, which ends the node. If the disk is full, it needs the space to start again.
      setError(RaftError.EIO, "cannot store the leader's snapshot: %s", e.toString());
      storage.deletePartialCopy();
    } finally {
      incoming.ended();
    }
  }

  private void download() throws BrokenException, IOException {
    LocalSnapshotMetaTable offered = new LocalSnapshotMetaTable(options.getRaftOptions());
    byte[] list = source.readList(Snapshot.JRAFT_SNAPSHOT_META_FILE).toByteArray();
    if (!offered.loadFromIoBufferAsRemote(ByteBuffer.wrap(list)) || !offered.hasMeta()) {
      throw new DamagedSnapshotException(Snapshot.JRAFT_SNAPSHOT_META_FILE, "is malformed");
    }
    long index = offered.getMeta().getLastIncludedIndex();
    long before = storage.getLastSnapshotIndex();
    try (SnapshotWriter writer = storage.create(true)) {
      if (writer == null) {
        throw new IOException("its directory cannot be made");
      }
      // A writer that is closed without an error publishes what it has.
      writer.setError(RaftError.ECANCELED, "incomplete");
      fill(writer, index, storage.path(before));
      source.checkCancelled();
      writer.saveMeta(offered.getMeta());
      writer.reset();
    }
    if (storage.getLastSnapshotIndex() != index) {
      throw new IOException("it was not renamed");
    }
    // JRaft keeps a stored snapshot with the same index, and drops the copy.
    incoming.verified(before == index ? 0 : index);
    storage.deletePartialCopy();
  }

  private void fill(SnapshotWriter writer, long index, Path stored)
      throws BrokenException, IOException {
    Path target = Files.createDirectories(Path.of(writer.getPath(), SnapshotFiles.TABLET));
    byte[] text =
        source.readList(SnapshotFiles.TABLET + "/" + SnapshotManifest.FILE_NAME).toByteArray();
    DurableFiles.write(target.resolve(SnapshotManifest.FILE_NAME), text);
    SnapshotManifest manifest = SnapshotManifest.read(target);
    for (String name : manifest.files().keySet()) {
      if (name.contains("/")) {
        throw new DamagedSnapshotException(name, "is not a file of a checkpoint");
      }
    }
    PartialCopy copy = new PartialCopy(storage.partialCopy(), manifest, source, incoming);
    LOG.info(
        "{}: copies the snapshot at index {}, {} bytes",
        options.getGroupId(),
        index,
        copy.totalBytes());
    copy.complete(target, stored.resolve(SnapshotFiles.TABLET));
    SnapshotFiles.addFiles(writer, manifest);
  }
}
