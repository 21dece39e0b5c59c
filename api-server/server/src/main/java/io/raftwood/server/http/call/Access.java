package io.raftwood.server.http.call;

import io.raftwood.cluster.user.Role;
import io.raftwood.cluster.user.UserRecord;
import java.util.Optional;

/** The access level that an endpoint requires when authentication is on. */
public enum Access {
  /** Any client, even an anonymous one. */
  FREE(Optional.empty()),
  /** Every user. */
  USER(Optional.empty()),
  /**
   * Users with {@link Role#READ}, whatever their databases. The endpoint shows no key, or calls
   * {@link ApiExchange#requireDatabases}.
   */
  READ_ANYWHERE(Optional.of(Role.READ)),
  /** Users with {@link Role#READ} and the request's database. */
  READ(Optional.of(Role.READ)),
  /** Users with {@link Role#WRITE} and the request's database. */
  WRITE(Optional.of(Role.WRITE)),
  /** Users with {@link Role#ADMIN}. */
  ADMIN(Optional.of(Role.ADMIN)),
  /** Users with {@link Role#ADMIN} or {@link Role#BACKUP}. */
  BACKUP(Optional.of(Role.ADMIN)),
  /** Like {@link #ADMIN}, but also any client on this machine while there is no user. */
  FIRST_USER(Optional.of(Role.ADMIN));

  private final Optional<Role> role;

  Access(Optional<Role> role) {
    this.role = role;
  }

  /** The role that {@code user} lacks for this. */
  public Optional<Role> missing(UserRecord user) {
    return role.filter(needed -> !user.may(needed) && !(this == BACKUP && user.may(Role.BACKUP)));
  }

  /** Whether it is for admins, whatever other clients it lets in. */
  public boolean isAdministrative() {
    return role.equals(Optional.of(Role.ADMIN));
  }
}
