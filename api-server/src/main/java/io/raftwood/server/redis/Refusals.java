package io.raftwood.server.redis;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.user.Role;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.syntax.LockScript;
import io.raftwood.server.http.access.ConnectionUser;
import java.util.Optional;

/** Who may call what. Pure functions. */
final class Refusals {
  /** What is said to whom nobody knows. */
  private static final RedisReply.Error UNKNOWN_USER =
      new RedisReply.Error("NOAUTH", "Authentication required.");

  /** What a node says that has just started. */
  static final RedisReply.Error NOT_READY =
      new RedisReply.Error("TRYAGAIN", "the node is not ready yet, nothing was done");

  private Refusals() {}

  /** What is said to {@code user}, who is not admitted. */
  static RedisReply.Error stranger(ConnectionUser user) {
    return user.isUndecided() ? NOT_READY : UNKNOWN_USER;
  }

  /** Throws unless {@code user} is known, or need not be. */
  static void requireKnown(ConnectionUser user) {
    if (!user.isAdmitted()) {
      throw new RedisSyntaxException(stranger(user));
    }
  }

  /** Throws unless {@code user} may have {@code call} carried out, which is about data. */
  static void requireData(ConnectionUser user, ParsedRequest call) {
    requireKnown(user);
    if (!isAllowed(user, call)) {
      throw forbidden(user, call.name());
    }
  }

  /** Whether {@code user} has the roles for {@code call}, which is about data. */
  static boolean isAllowed(ConnectionUser user, ParsedRequest call) {
    if (call.has(CommandFlag.ADMIN)) {
      return user.may(Role.ADMIN);
    }
    if (isScript("exists", call)) {
      return user.isAdmitted();
    }
    return (!call.writes() || user.may(Role.WRITE)) && (!call.reads() || user.may(Role.READ));
  }

  /**
   * The reply to {@code SCRIPT LOAD} of a lock's script by a user who may not write, and so cannot
   * run it. Nothing is stored. Libraries load these when they connect.
   */
  static Optional<RedisReply> loadWithoutStoring(ConnectionUser user, ParsedRequest call) {
    if (!isScript("load", call) || !user.isAdmitted() || user.may(Role.WRITE)) {
      return Optional.empty();
    }
    Bytes text = call.request().words().get(2);
    return LockScript.of(text)
        .map(lock -> new RedisReply.Bulk(Bytes.utf8(LockScript.digest(text))));
  }

  private static boolean isScript(String subcommand, ParsedRequest call) {
    return call.name().equals("script")
        && LocalCommand.lower(call.request().words().get(1)).equals(subcommand);
  }

  /** What is said to {@code user}, who lacks a role for the command {@code name}. */
  static RedisSyntaxException forbidden(ConnectionUser user, String name) {
    if (user.isUndecided()) {
      return new RedisSyntaxException(NOT_READY);
    }
    return LocalCommand.refused(
        "NOPERM", "this user has no permissions to run the '" + name + "' command");
  }
}
