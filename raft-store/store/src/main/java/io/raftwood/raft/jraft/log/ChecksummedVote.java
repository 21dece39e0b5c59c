package io.raftwood.raft.jraft.log;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.EnumOutter.ErrorType;
import com.alipay.sofa.jraft.entity.LocalStorageOutter.StablePBMeta;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.option.RaftMetaStorageOptions;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import com.google.protobuf.InvalidProtocolBufferException;
import io.raftwood.storage.DurableFiles;
import io.raftwood.storage.StorageException;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * A replica's term and vote in the file that JRaft has for them, with a checksum behind: with a
 * corrupt vote it could vote twice in a term, which could then have two leaders. JRaft's own
 * storage reads this file too, and ignores the checksum.
 */
public final class ChecksummedVote implements RaftMetaStorage {
  static final String FILE = "raft_meta";

  /**
   * Precedes the checksum. Both together are 36 bytes long: no single bit of the lengths in the
   * file can make them a part of the message.
   */
  private static final byte[] MARK = "SEAL".getBytes(StandardCharsets.US_ASCII);

  private static final byte[] NAME =
      StablePBMeta.getDescriptor().getFullName().getBytes(StandardCharsets.US_ASCII);

  private final Path file;
  private final Consumer<StorageException> damaged;
  private NodeImpl node;
  private long term;
  private PeerId votedFor = PeerId.emptyPeer();

  /**
   * In {@code directory}.
   *
   * @param damaged is told if the file cannot be believed; then the replica does not start
   */
  public ChecksummedVote(Path directory, Consumer<StorageException> damaged) {
    this.file = directory.resolve(FILE);
    this.damaged = damaged;
  }

  /** Reads the file, if there is one; false if it cannot be believed. */
  @Override
  public boolean init(RaftMetaStorageOptions options) {
    node = options.getNode();
    try {
      Files.createDirectories(file.getParent());
      if (Files.exists(file)) {
        StablePBMeta read = read(Files.readAllBytes(file));
        term = read.getTerm();
        if (!votedFor.parse(read.getVotedfor())) {
          throw new StorageException(file + " names no peer");
        }
      }
      return true;
    } catch (IOException e) {
      damaged.accept(new StorageException("cannot read " + file, e));
    } catch (StorageException e) {
      damaged.accept(e);
    }
    return false;
  }

  private StablePBMeta read(byte[] content) {
    ByteBuffer rest = ByteBuffer.wrap(content);
    try {
      boolean named = Arrays.equals(next(rest), NAME);
      byte[] message = next(rest);
      // Without a seal it was written by a build that had none.
      boolean whole = !rest.hasRemaining() || isSeal(rest, content);
      if (named && whole) {
        return StablePBMeta.parseFrom(message);
      }
    } catch (BufferUnderflowException | InvalidProtocolBufferException e) {
      throw new StorageException(file + " is damaged", e);
    }
    throw new StorageException(file + " is damaged: its checksum does not match");
  }

  private static boolean isSeal(ByteBuffer rest, byte[] content) {
    byte[] found = Arrays.copyOfRange(content, rest.position(), content.length);
    return MessageDigest.isEqual(found, seal(Arrays.copyOf(content, rest.position())));
  }

  private static byte[] next(ByteBuffer rest) {
    int length = rest.getInt();
    if (length < 0 || length > rest.remaining()) {
      throw new BufferUnderflowException();
    }
    byte[] bytes = new byte[length];
    rest.get(bytes);
    return bytes;
  }

  private boolean save() {
    byte[] message =
        StablePBMeta.newBuilder()
            .setTerm(term)
            .setVotedfor(votedFor.toString())
            .build()
            .toByteArray();
    ByteBuffer content = ByteBuffer.allocate(2 * Integer.BYTES + NAME.length + message.length);
    content.putInt(NAME.length).put(NAME).putInt(message.length).put(message);
    byte[] seal = seal(content.array());
    byte[] all = Arrays.copyOf(content.array(), content.capacity() + seal.length);
    System.arraycopy(seal, 0, all, content.capacity(), seal.length);
    try {
      DurableFiles.write(file, all);
      return true;
    } catch (IOException e) {
      node.onError(
          new RaftException(
              ErrorType.ERROR_TYPE_META, RaftError.EIO, "cannot write %s: %s", file, e));
      return false;
    }
  }

  private static byte[] seal(byte[] content) {
    try {
      byte[] hash = MessageDigest.getInstance("SHA-256").digest(content);
      return ByteBuffer.allocate(MARK.length + hash.length).put(MARK).put(hash).array();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }

  @Override
  public boolean setTerm(long newTerm) {
    term = newTerm;
    return save();
  }

  @Override
  public long getTerm() {
    return term;
  }

  @Override
  public boolean setVotedFor(PeerId peer) {
    votedFor = peer;
    return save();
  }

  @Override
  public PeerId getVotedFor() {
    return votedFor;
  }

  @Override
  public boolean setTermAndVotedFor(long newTerm, PeerId peer) {
    term = newTerm;
    votedFor = peer;
    return save();
  }

  @Override
  public void shutdown() {
    // Nothing is open.
  }
}
