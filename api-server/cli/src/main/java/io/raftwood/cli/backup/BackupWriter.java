package io.raftwood.cli.backup;

import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import java.io.IOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/** Writes the format of a backup. Not thread-safe. */
final class BackupWriter implements AutoCloseable {
  private final BackupOutput out;
  private final List<Manifest.Part> parts = new ArrayList<>();
  private MessageDigest digest = BackupFile.sha256();
  private long size;
  private long partOffset;
  private long pages;
  private long items;

  /** Begins {@code file}, which must not exist. */
  BackupWriter(Path file) throws IOException {
    this(new BackupOutput.ToFile(file, BackupOutput.Check.NONE));
  }

  BackupWriter(BackupOutput out) throws IOException {
    this.out = out;
    write(BackupFile.HEADER);
    beginPart();
  }

  /** Begins a part after the last finished one, discarding anything written since. */
  void beginPart() throws IOException {
    partOffset =
        parts.isEmpty()
            ? BackupFile.HEADER.length()
            : parts.getLast().offset() + parts.getLast().length();
    if (size > partOffset) {
      out.truncate(partOffset);
      size = partOffset;
    }
    digest = BackupFile.sha256();
    pages = 0;
    items = 0;
  }

  /** The number of finished parts. */
  int parts() {
    return parts.size();
  }

  /** Discards all but the first {@code count} parts, and begins a new one. */
  void rewind(int count) throws IOException {
    parts.subList(count, parts.size()).clear();
    beginPart();
  }

  /** Adds a page to the part. */
  void page(Bytes payload, int itemCount) throws IOException {
    Bytes framed =
        new ByteWriter(4 + payload.length()).u32(payload.length()).raw(payload).toBytes();
    digest.update(framed.unsafeArray());
    write(framed);
    pages++;
    items += itemCount;
  }

  /** Finishes the current part and begins the next. */
  void endPart(String group, int family) throws IOException {
    long length = size - partOffset;
    String sha256 = HexFormat.of().formatHex(digest.digest());
    parts.add(new Manifest.Part(group, family, partOffset, length, pages, items, sha256));
    beginPart();
  }

  /** Writes the manifest and trailer, and commits the output. */
  Manifest finish(JSONObject facts) throws IOException {
    Manifest manifest = Manifest.of(facts, parts);
    Bytes text = manifest.encode();
    write(text);
    byte[] sha256 = BackupFile.sha256().digest(text.unsafeArray());
    write(new ByteWriter(36).u32(text.length()).raw(sha256).toBytes());
    write(BackupFile.FOOTER);
    out.commit();
    return manifest;
  }

  private void write(Bytes bytes) throws IOException {
    out.stream().write(bytes.unsafeArray());
    size += bytes.length();
  }

  long size() {
    return size;
  }

  /** Deletes the temporary file of an unfinished backup. */
  @Override
  public void close() throws IOException {
    out.close();
  }
}
