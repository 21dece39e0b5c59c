package io.raftwood.cluster.user;

import io.raftwood.bytes.Layout;
import io.raftwood.kv.redis.ChannelSet;
import io.raftwood.kv.redis.DatabaseSet;
import java.util.Optional;
import java.util.Set;

/** A change of a user that keeps the current password, and the rights that it does not name. */
public record UserChange(
    Optional<Set<Role>> roles,
    Optional<DatabaseSet> databases,
    Optional<ChannelSet> channels,
    boolean dropsOldPassword) {
  public static final UserChange DROP_OLD_PASSWORD =
      new UserChange(Optional.empty(), Optional.empty(), Optional.empty(), true);

  private static final Layout<Set<Role>> ROLES = f -> Role.ofBits(f.u8(Role::bits));

  public static final Layout<UserChange> LAYOUT =
      f ->
          new UserChange(
              f.optional(UserChange::roles, ROLES),
              f.optional(UserChange::databases, DatabaseSet.LAYOUT),
              f.optional(UserChange::channels, ChannelSet.LAYOUT),
              f.flag(UserChange::dropsOldPassword));

  public UserChange {
    roles = roles.map(UserRecord::checkedRoles);
    databases.ifPresent(UserRecord::checkDatabases);
  }

  public static UserChange of(DatabaseSet databases) {
    return new UserChange(Optional.empty(), Optional.of(databases), Optional.empty(), false);
  }

  /** Whether this is the one change that feature level 7 has. */
  public boolean isOfDatabasesOnly() {
    return databases.isPresent() && equals(of(databases.get()));
  }

  public UserRecord appliedTo(UserRecord user, long revision) {
    return new UserRecord(
        user.name(),
        roles.orElse(user.roles()),
        databases.orElse(user.databases()),
        channels.orElse(user.channels()),
        user.password(),
        dropsOldPassword ? Optional.empty() : user.oldPassword(),
        user.created(),
        revision);
  }
}
