package io.raftwood.server.redis.session;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.user.Role;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.Footprint;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisListing;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.machine.CommandTable;
import io.raftwood.server.client.access.ConnectionUser;
import java.util.List;
import java.util.Optional;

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
    require(ofData(user, call, call.database()));
  }

  /** Throws unless {@code user} has {@code database}. */
  public static void requireDatabase(ConnectionUser user, int database) {
    require(ofDatabase(user, database));
  }

  private static void require(Optional<RedisReply.Error> refusal) {
    if (refusal.isPresent()) {
      throw new RedisSyntaxException(refusal.get());
    }
  }

  /** Whether {@code user} may execute the data command {@code call}. */
  public static boolean isAllowed(ConnectionUser user, ParsedRequest call) {
    return ofData(user, call, call.database()).isEmpty();
  }

  /**
   * Why {@code user} may not execute {@code call} in {@code selected}. The replicas check what a
   * script does.
   */
  static Optional<RedisReply.Error> ofData(ConnectionUser user, ParsedRequest call, int selected) {
    if (!hasRoles(user, call)) {
      return Optional.of(forbidden(user, call.name()).reply());
    }
    RedisCommand command = call.data().orElseThrow();
    if (command instanceof GenericCommand generic
        && generic.invocation().allowed().equals(DatabaseSet.NONE)) {
      // A certificate's user has appeared just now.  The command carries no rights yet.
      return Optional.of(NOT_READY);
    }
    if (call.has(CommandFlag.PUBLISHES)
        && !user.channels().contains(call.request().arguments().get(1))) {
      return Optional.of(forbiddenChannel(user));
    }
    return ofDatabases(user, call, selected);
  }

  /** The error for a channel or pattern that {@code user} lacks. */
  public static RedisReply.Error forbiddenChannel(ConnectionUser user) {
    return user.isUndecided() ? NOT_READY : RedisErrors.FORBIDDEN_CHANNEL;
  }

  private static Optional<RedisReply.Error> ofDatabases(
      ConnectionUser user, ParsedRequest call, int selected) {
    if (user.databases().isAll()) {
      return Optional.empty();
    }
    if (call.data().orElseThrow() instanceof RedisListing listing && listing.flushesAll()) {
      return Optional.of(user.isUndecided() ? NOT_READY : RedisErrors.FORBIDDEN_FLUSHALL);
    }
    if (call.has(CommandFlag.CHANGES_LIBRARIES)) {
      return Optional.of(user.isUndecided() ? NOT_READY : RedisErrors.FORBIDDEN_LIBRARIES);
    }
    if (call.has(CommandFlag.NO_DATABASE)) {
      return Optional.empty();
    }
    List<Bytes> arguments = call.request().arguments();
    int target = Footprint.targetOf(CommandTable.flags(arguments), arguments, selected);
    return ofDatabase(user, selected).or(() -> ofDatabase(user, target));
  }

  static Optional<RedisReply.Error> ofDatabase(ConnectionUser user, int database) {
    return user.mayUse(database)
        ? Optional.empty()
        : Optional.of(user.isUndecided() ? NOT_READY : RedisErrors.forbiddenDatabase(database));
  }

  private static boolean hasRoles(ConnectionUser user, ParsedRequest call) {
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
