package io.raftwood.cluster.user;

import io.raftwood.bytes.NameRule;
import io.raftwood.kv.redis.ChannelSet;
import io.raftwood.kv.redis.DatabaseSet;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * A user of the HTTP and Redis ports.
 *
 * @param name 1..64 characters of {@code A-Z a-z 0-9 _ . @ -}
 * @param roles what the user may do; at least one
 * @param databases where the roles apply; at least one, and all for an admin or for backups
 * @param channels those of pub/sub; all for an admin
 * @param password as it is kept
 * @param oldPassword valid too, during a rotation
 * @param created the revision that created the user, which tells it from an earlier one of its
 *     name; 0 if that was below feature level 8
 * @param version the meta group's revision that wrote this record: it differs after every change
 */
public record UserRecord(
    String name,
    Set<Role> roles,
    DatabaseSet databases,
    ChannelSet channels,
    PasswordHash password,
    Optional<PasswordHash> oldPassword,
    long created,
    long version) {

  public UserRecord {
    checkName(name);
    roles = checkedRoles(roles);
    checkDatabases(databases);
  }

  /** A user of all databases and channels. */
  public UserRecord(String name, Set<Role> roles, PasswordHash password, long version) {
    this(name, roles, DatabaseSet.ALL, ChannelSet.ALL, password, Optional.empty(), 0, version);
  }

  public static boolean isName(String name) {
    return NameRule.USER.allows(name);
  }

  public boolean may(Role role) {
    return roles.contains(role);
  }

  /** Throws {@link IllegalArgumentException} unless {@code name} is a valid user name. */
  public static void checkName(String name) {
    if (!isName(name)) {
      throw new IllegalArgumentException(
          "a user's name has 1..64 characters of A-Z a-z 0-9 _ . @ -");
    }
  }

  /** Throws {@link IllegalArgumentException} if there is no database. */
  public static void checkDatabases(DatabaseSet databases) {
    if (databases.equals(DatabaseSet.NONE)) {
      throw new IllegalArgumentException("a user needs a database");
    }
  }

  /** An unchangeable copy of {@code roles}; there must be one. */
  public static Set<Role> checkedRoles(Set<Role> roles) {
    if (roles.isEmpty()) {
      throw new IllegalArgumentException("a user needs a role: read, write, admin or backup");
    }
    return Collections.unmodifiableSet(EnumSet.copyOf(roles));
  }
}
