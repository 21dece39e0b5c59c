package io.raftwood.cluster;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.bytes.NameRule;
import io.raftwood.peer.NodeAddress;
import io.raftwood.raft.PeerId;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** The fields that the formats of cluster and membership share ({@code docs/internals/formats}). */
public final class ClusterFields {
  private static final Pattern INCARNATION = Pattern.compile("[0-9a-f]{32}");
  private static final int ID_BYTES = 16;

  public static final Layout<String> TEXT = f -> f.text(text -> text);

  /** A node's name. Encoding takes any: a result may repeat a wrong name from its command. */
  public static final Layout<String> NAME =
      f -> {
        String name = TEXT.fields(f);
        if (f.decoding()) {
          checkName(name);
        }
        return name;
      };

  /** An incarnation or a cluster id, as its 16 bytes. */
  public static final Layout<String> ID = f -> f.raw(ClusterFields::idBytes, ID_BYTES).toHex();

  public static final Layout<NodeAddress> ADDRESS =
      f -> new NodeAddress(f.text(NodeAddress::host), f.u16(NodeAddress::port));

  public static final Layout<PeerId> PEER = PeerId.LAYOUT;

  public static final Layout<MemberState> STANDING = f -> MemberState.of(f.u8(MemberState::tag));

  public static final Layout<CacheVoter> SEAT =
      f ->
          new CacheVoter(
              f.text(CacheVoter::node), f.count(CacheVoter::index, 0, Integer.MAX_VALUE));

  /** A text that is empty when there is none. */
  public static final Layout<Optional<String>> TEXT_OR_NONE =
      f -> Optional.of(f.text(text -> text.orElse(""))).filter(text -> !text.isEmpty());

  private ClusterFields() {}

  /**
   * Requires the form of a node's name.
   *
   * @throws IllegalArgumentException when {@code name} has another form
   */
  public static void checkName(String name) {
    if (!NameRule.NODE.allows(name)) {
      throw new IllegalArgumentException(
          "node name '" + name + "' is not 1..64 characters of A-Z a-z 0-9 _ . -");
    }
  }

  /**
   * Requires the form of an incarnation or a cluster id.
   *
   * @throws IllegalArgumentException when {@code incarnation} has another form
   */
  public static void checkIncarnation(String incarnation) {
    if (!INCARNATION.matcher(incarnation).matches()) {
      throw new IllegalArgumentException("not 32 lower-case hex digits: " + incarnation);
    }
  }

  private static Bytes idBytes(String hex) {
    checkIncarnation(hex);
    return Bytes.fromHex(hex);
  }

  /** Requires the format byte {@code format}. */
  public static void expectFormat(ByteReader in, int format) {
    int found = in.u8();
    if (found != format) {
      throw new MalformedBytesException("format " + found + ", expected " + format);
    }
  }

  /** Builds a value whose constructor checks bounds; a refusal means malformed bytes. */
  public static <T> T checked(Supplier<T> value) {
    try {
      return value.get();
    } catch (IllegalArgumentException e) {
      throw new MalformedBytesException(e.getMessage());
    }
  }
}
