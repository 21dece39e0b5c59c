package io.raftwood.raft;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Sha256;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A client's idempotency key, bound to its user and to a fingerprint of its request.
 *
 * <p>Encoded, it is longer than any plain key. So no client can forge one, and no older log has
 * one, which lets a group honour it at any feature level.
 *
 * @param name the key as the client chose it, and as it is sent below feature level 10
 * @param user a {@link #digest} of the user's name
 * @param request a {@link #digest} of the request as it arrived. It is the same at every node,
 *     whereas the command may depend on a node's settings and on the groups of the moment
 * @param whole whether the command is all of its request, so that an equal command is a retry
 *     however its request was written
 */
public record ClientKey(Bytes name, Bytes user, Bytes request, boolean whole) {
  /** Length of a {@link #digest}. */
  public static final int DIGEST_BYTES = 16;

  private static final int USER_AT = 1 + Command.IDEMPOTENCY_KEY_BYTES_MAX;
  private static final int REQUEST_AT = USER_AT + DIGEST_BYTES;

  /** Length of an encoded key. */
  public static final int BYTES = REQUEST_AT + DIGEST_BYTES + 1;

  /** The client key that {@code key} is, if it is one. */
  public static Optional<ClientKey> of(Optional<Bytes> key) {
    return key.filter(ClientKey::isOne)
        .map(bytes ->
            new ClientKey(
                bytes.slice(1, 1 + bytes.at(0)),
                bytes.slice(USER_AT, REQUEST_AT),
                bytes.slice(REQUEST_AT, BYTES - 1),
                bytes.at(BYTES - 1) != 0));
  }

  static boolean isOne(Bytes key) {
    return key.length() == BYTES && key.at(0) > 0 && key.at(0) < USER_AT;
  }

  /** A truncated SHA-256 of {@code fields}, in which their boundaries count. */
  public static Bytes digest(List<Bytes> fields) {
    MessageDigest digest = Sha256.newDigest();
    for (Bytes field : fields) {
      digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(field.length()).array());
      digest.update(field.unsafeArray());
    }
    return Bytes.wrap(digest.digest()).slice(0, DIGEST_BYTES);
  }

  /** The key of one of several commands of a request, whose name {@code naming} derives. */
  public ClientKey ofPart(UnaryOperator<Bytes> naming) {
    return new ClientKey(naming.apply(name), user, request, false);
  }

  /** The name within its user's own namespace. Like {@link #encode}, it is no plain key. */
  public Bytes privateName() {
    return encode().slice(0, REQUEST_AT);
  }

  /** As {@link Command#idempotencyKey}. */
  public Bytes encode() {
    return new ByteWriter(BYTES)
        .u8(name.length())
        .raw(name)
        .raw(Bytes.wrap(new byte[Command.IDEMPOTENCY_KEY_BYTES_MAX - name.length()]))
        .raw(user)
        .raw(request)
        .u8(whole ? 1 : 0)
        .toBytes();
  }
}
