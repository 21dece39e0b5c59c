package io.raftwood.cli.backup;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * The backup file format, specified in {@code docs/internals/formats}: header, parts, manifest,
 * trailer. Every byte is verified: the parts by checksums in the manifest, the manifest by one in
 * the trailer, and the header and the trailer against their expected content.
 */
final class BackupFile {
  /** The format that is written, and the only one that is read. */
  static final int FORMAT = 1;

  static final Bytes HEADER = Bytes.utf8("raftwood-backup 1\n");

  static final Bytes FOOTER = Bytes.utf8("raftwood-backup-end\n");

  static final int SHA256_BYTES = 32;

  /** Length of the trailer: u32 length of the manifest, its SHA-256, footer. */
  static final int TRAILER_BYTES = 4 + SHA256_BYTES + FOOTER.length();

  /** The size limit of a manifest, far above what any cluster's groups need. */
  static final int MANIFEST_BYTES_MAX = 64 << 20;

  /** The size limit of a page: one item of the maximum size, plus framing. */
  static final int PAGE_BYTES_MAX = 40 << 20;

  private BackupFile() {}

  static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }

  /** The failure for a corrupt or truncated file. */
  static CommandFailedException damaged(Path file, String why) {
    return new CommandFailedException(
        ExitCode.FAILED, file + " is not a complete backup: " + why + "; nothing was changed");
  }
}
