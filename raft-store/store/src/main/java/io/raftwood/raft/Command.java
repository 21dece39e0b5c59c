package io.raftwood.raft;

import io.raftwood.bytes.Bytes;
import io.raftwood.slot.Ownership;
import java.util.Optional;

/**
 * An encoded write, to be proposed to a group.
 *
 * @param family the state machine's tag, 0..255; 0 is the kernel's own (barrier), 255 a bundle
 * @param idempotencyKey 1..128 plain bytes, or a {@link ClientKey}: a second command with the same
 *     key within ten minutes of replicated time is not applied again but gets the first one's
 *     result
 * @param payload the command, encoded by its family's codec
 * @param slotEpoch the group's {@link Ownership#epoch} by which it was routed
 */
public record Command(int family, Optional<Bytes> idempotencyKey, Bytes payload, int slotEpoch) {
  /** Longest plain idempotency key, in bytes. */
  public static final int IDEMPOTENCY_KEY_BYTES_MAX = 128;

  /** The kind of the commands that a leader keeps in their order of arrival, whatever they cost. */
  public static final int ORDERED_KIND = Integer.MIN_VALUE;

  public Command {
    if (family < 0 || family > 255) {
      throw new IllegalArgumentException("family " + family + " is not within 0..255");
    }
    idempotencyKey.ifPresent(key -> {
      if (key.isEmpty() || isTooLong(key)) {
        throw new IllegalArgumentException(
            "an idempotency key has 1.." + IDEMPOTENCY_KEY_BYTES_MAX + " bytes");
      }
    });
  }

  /** Whether {@code key} is longer than a plain key, and no {@link ClientKey}. */
  public static boolean isTooLong(Bytes key) {
    return key.length() > IDEMPOTENCY_KEY_BYTES_MAX && !ClientKey.isOne(key);
  }

  /** A command that has not been routed yet. */
  public Command(int family, Optional<Bytes> idempotencyKey, Bytes payload) {
    this(family, idempotencyKey, payload, 0);
  }

  /** This command for a group of the slot epoch {@code epoch}. */
  public Command routedBy(int epoch) {
    return epoch == slotEpoch ? this : new Command(family, idempotencyKey, payload, epoch);
  }

  /** This command with another idempotency key. */
  public Command withKey(Optional<Bytes> key) {
    return new Command(family, key, payload, slotEpoch);
  }

  /** A command without idempotency key. */
  public static Command of(int family, Bytes payload) {
    return new Command(family, Optional.empty(), payload);
  }
}
