package io.raftwood.server.redis.session;

import io.raftwood.cluster.user.Role;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.server.client.access.ConnectionUser;

/** The authentication and permission checks of commands. Pure functions. */
public final class Refusals {
  private static final RedisReply.Error UNKNOWN_USER =
      new RedisReply.Error("NOAUTH", "Authentication required.");

  public static final RedisReply.Error NOT_READY =
      new RedisReply.Error("TRYAGAIN", "the node is not ready yet, nothing was done");

  private Refusals() {}

  /** The error for a {@code user} who is not admitted. */
  public static RedisReply.Error stranger(ConnectionUser user) {
    return user.isUndecided() ? NOT_READY : UNKNOWN_USER;
  }

  /** Throws unless {@code user} is known, or need not be. */
  public static void requireKnown(ConnectionUser user) {
    if (!user.isAdmitted()) {
      throw new RedisSyntaxException(stranger(user));
    }
  }

  /** Throws unless {@code user} may execute the data command {@code call}. */
  public static void requireData(ConnectionUser user, ParsedRequest call) {
    requireKnown(user);
    if (!isAllowed(user, call)) {
      throw forbidden(user, call.name());
    }
  }

  /** Whether {@code user} has the roles for {@code call}, which is about data. */
  public static boolean isAllowed(ConnectionUser user, ParsedRequest call) {
    if (call.has(CommandFlag.ADMIN)) {
      return user.may(Role.ADMIN);
    }
    if (call.has(CommandFlag.PREPARES_SCRIPT) && !call.writes()) {
      return user.isAdmitted();
    }
    return (!call.writes() || user.may(Role.WRITE)) && (!call.reads() || user.may(Role.READ));
  }

  /** Whether {@code call} loads a script that {@code user} may not store. */
  public static boolean loadsWithoutStoring(ConnectionUser user, ParsedRequest call) {
    return call.has(CommandFlag.PREPARES_SCRIPT) && call.writes() && !user.may(Role.WRITE);
  }

  /** The error for a {@code user} who lacks a role for the command {@code name}. */
  public static RedisSyntaxException forbidden(ConnectionUser user, String name) {
    if (user.isUndecided()) {
      return new RedisSyntaxException(NOT_READY);
    }
    return LocalCommand.refused(
        "NOPERM", "this user has no permissions to run the '" + name + "' command");
  }
}
