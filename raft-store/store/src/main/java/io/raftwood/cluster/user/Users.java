package io.raftwood.cluster.user;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.kv.redis.ChannelSet;
import io.raftwood.kv.redis.DatabaseSet;
import java.util.List;
import java.util.Optional;

/**
 * The user accounts. They are stored in a row separate from the cluster map, so that they are never
 * sent with the map (reports, status, joining nodes).
 *
 * @param version the meta group's revision of the last change; 0 = never changed
 * @param list in name order
 * @param removed the first {@link #COUNT_MAX} names that were removed, even if they exist again
 * @param confirmed false from a node's start until it has caught up with a majority: a crash may
 *     have lost the newest rows, so a missing user may still exist. Not stored
 */
public record Users(long version, List<UserRecord> list, List<String> removed, boolean confirmed) {
  /** No users. */
  public static final Users NONE = new Users(0, List.of());

  /** A node's placeholder until it has read the users. */
  public static final Users UNREAD = new Users(-1, List.of(), List.of(), false);

  /** The maximum number of users. */
  public static final int COUNT_MAX = 1_000;

  /** Set among the roles if databases follow. A build that would ignore them rejects this bit. */
  private static final int CONFINED = 0x80;

  /** Likewise for the fields of feature level 8. */
  private static final int EXTENDED = 0x40;

  private static final Layout<UserRecord> USER =
      f -> {
        String name = f.text(UserRecord::name);
        int bits = f.u8(Users::bits);
        boolean extended = (bits & EXTENDED) != 0;
        return new UserRecord(
            name,
            Role.ofBits(bits & ~(CONFINED | EXTENDED)),
            (bits & CONFINED) == 0
                ? DatabaseSet.ALL
                : f.field(UserRecord::databases, DatabaseSet.LAYOUT),
            extended ? f.field(UserRecord::channels, ChannelSet.LAYOUT) : ChannelSet.ALL,
            f.field(UserRecord::password, PasswordHash.LAYOUT),
            extended ? f.optional(UserRecord::oldPassword, PasswordHash.LAYOUT) : Optional.empty(),
            extended ? f.counter(UserRecord::created) : 0,
            f.counter(UserRecord::version));
      };

  private static final Layout<String> NAME = f -> f.text(name -> name);

  private static final Layout<Users> LAYOUT =
      f -> {
        int format = f.u8(users -> users.removed.isEmpty() ? 1 : 2);
        f.require(format == 1 || format == 2, "users of format " + format);
        return new Users(
            f.counter(Users::version),
            f.list(Users::list, USER),
            format == 1 ? List.of() : f.list(Users::removed, NAME, COUNT_MAX),
            true);
      };

  public Users {
    list = List.copyOf(list);
    removed = List.copyOf(removed);
  }

  /** Creates a confirmed list. */
  public Users(long version, List<UserRecord> list) {
    this(version, list, List.of(), true);
  }

  private static int bits(UserRecord user) {
    boolean extended =
        user.channels().isGranted() || user.oldPassword().isPresent() || user.created() != 0;
    return Role.bits(user.roles())
        | (user.databases().isAll() ? 0 : CONFINED)
        | (extended ? EXTENDED : 0);
  }

  /** The old passwords of the users that are in a rotation. */
  public List<PasswordHash> oldPasswords() {
    return list.stream().flatMap(user -> user.oldPassword().stream()).toList();
  }

  /** A copy marked as unconfirmed, for users read from the local replica. */
  public Users unconfirmed() {
    return new Users(version, list, removed, false);
  }

  /** The newer of these and {@code other}; confirmed if either is. */
  public Users orNewer(Users other) {
    Users newer = other.version > version ? other : this;
    return new Users(newer.version, newer.list, newer.removed, confirmed || other.confirmed);
  }

  public Optional<UserRecord> find(String name) {
    return list.stream().filter(user -> user.name().equals(name)).findFirst();
  }

  /** Whether a user of this name was removed; true for every name once there were too many. */
  public boolean mayHaveRemoved(String name) {
    return removed.size() == COUNT_MAX || removed.contains(name);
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
