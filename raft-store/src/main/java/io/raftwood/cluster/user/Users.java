package io.raftwood.cluster.user;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.bytes.MalformedBytesException;
import java.util.List;
import java.util.Optional;

/**
 * Who may use the HTTP port: a row of its own beside the cluster map, so that it goes nowhere the
 * map goes (reports, status, joining nodes).
 *
 * @param version the meta group's revision of the last change; 0 = never changed
 * @param list in name order
 * @param confirmed false from a node's start until it has caught up with a majority: a crash may
 *     have taken the newest rows, so whoever is missing may be a user all the same. Not stored
 */
public record Users(long version, List<UserRecord> list, boolean confirmed) {
  /** Nobody yet. */
  public static final Users NONE = new Users(0, List.of());

  /** What a node knows before it has read them. */
  public static final Users UNREAD = new Users(-1, List.of(), false);

  /** The most users. */
  public static final int COUNT_MAX = 1_000;

  private static final Layout<UserRecord> USER =
      f ->
          new UserRecord(
              f.text(UserRecord::name),
              Role.ofBits(f.u8(user -> Role.bits(user.roles()))),
              f.field(UserRecord::password, PasswordHash.LAYOUT),
              f.counter(UserRecord::version));

  private static final Layout<Users> LAYOUT =
      Layout.inFormat(1, f -> new Users(f.counter(Users::version), f.list(Users::list, USER)));

  public Users {
    list = List.copyOf(list);
  }

  /** Confirmed ones. */
  public Users(long version, List<UserRecord> list) {
    this(version, list, true);
  }

  /** The same, as a node has found them on its disk. */
  public Users unconfirmed() {
    return new Users(version, list, false);
  }

  /** The newer of these and {@code other}; confirmed if either is. */
  public Users orNewer(Users other) {
    Users newer = other.version > version ? other : this;
    return new Users(newer.version, newer.list, confirmed || other.confirmed);
  }

  /** The user called {@code name}. */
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
