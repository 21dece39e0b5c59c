package io.raftwood.cluster.user;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.kv.DatabaseSet;
import java.util.List;
import java.util.Optional;

/**
 * The user accounts. They are stored in a row separate from the cluster map, so that they are never
 * sent with the map (reports, status, joining nodes).
 *
 * @param version the meta group's revision of the last change; 0 = never changed
 * @param list in name order
 * @param confirmed false from a node's start until it has caught up with a majority: a crash may
 *     have lost the newest rows, so a missing user may still exist. Not stored
 */
public record Users(long version, List<UserRecord> list, boolean confirmed) {
  /** No users. */
  public static final Users NONE = new Users(0, List.of());

  /** A node's placeholder until it has read the users. */
  public static final Users UNREAD = new Users(-1, List.of(), false);

  /** The maximum number of users. */
  public static final int COUNT_MAX = 1_000;

  /** Set among the roles if databases follow. A build that would ignore them rejects this bit. */
  private static final int CONFINED = 0x80;

  private static final Layout<UserRecord> USER =
      f -> {
        String name = f.text(UserRecord::name);
        int bits =
            f.u8(user -> Role.bits(user.roles()) | (user.databases().isAll() ? 0 : CONFINED));
        return new UserRecord(
            name,
            Role.ofBits(bits & ~CONFINED),
            (bits & CONFINED) == 0
                ? DatabaseSet.ALL
                : f.field(UserRecord::databases, DatabaseSet.LAYOUT),
            f.field(UserRecord::password, PasswordHash.LAYOUT),
            f.counter(UserRecord::version));
      };

  private static final Layout<Users> LAYOUT =
      Layout.inFormat(1, f -> new Users(f.counter(Users::version), f.list(Users::list, USER)));

  public Users {
    list = List.copyOf(list);
  }

  /** Creates a confirmed list. */
  public Users(long version, List<UserRecord> list) {
    this(version, list, true);
  }

  /** A copy marked as unconfirmed, for users read from the local replica. */
  public Users unconfirmed() {
    return new Users(version, list, false);
  }

  /** The newer of these and {@code other}; confirmed if either is. */
  public Users orNewer(Users other) {
    Users newer = other.version > version ? other : this;
    return new Users(newer.version, newer.list, confirmed || other.confirmed);
  }

  public Optional<UserRecord> find(String name) {
    return list.stream().filter(user -> user.name().equals(name)).findFirst();
  }

  public Bytes encode() {
    return LAYOUT.encode(this);
  }

  /**
   * Reads what {@link #encode} wrote; no bytes at all are {@link #NONE}.
   *
   * @throws MalformedBytesException for anything else
   */
  public static Users decode(Bytes bytes) {
    return bytes.isEmpty() ? NONE : LAYOUT.decode(bytes);
  }
}
