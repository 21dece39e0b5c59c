package io.raftwood.redis.machine.geo;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.EventName;
import io.raftwood.kv.object.FoundObject;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.raft.WorkAccount;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.syntax.Arguments;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** The arguments of a geo search, checked in the order in which Redis reports errors. */
final class GeoQuery {
  private static final Set<String> DETAILS = Set.of("withdist", "withhash", "withcoord");

  private final Arguments arguments;
  private final WorkAccount account;
  private final Optional<FoundObject> set;

  /** The options that were given, in lower case; of two that cancel each other, the last. */
  private final Set<String> options = new HashSet<>();

  private Optional<GeoPoint> center = Optional.empty();
  private Optional<GeoShape> shape = Optional.empty();
  private Optional<Bytes> destination = Optional.empty();
  private long count = Long.MAX_VALUE;

  /** Looks up the key in the next argument. */
  private GeoQuery(CommandContext context, Arguments arguments) {
    this.arguments = arguments;
    this.account = context.account();
    this.set = context.found().object(arguments.key(), ObjectType.SORTED_SET);
  }

  /** Parses {@code GEORADIUS} and its variants. */
  static GeoQuery ofRadius(
      CommandContext context, Arguments arguments, boolean byMember, boolean mayStore) {
    GeoQuery query = new GeoQuery(context, arguments);
    query.parseCenter(byMember);
    if (byMember && query.set.isEmpty()) {
      // Redis does not check radius and unit then.
      arguments.any();
      arguments.any();
    } else {
      query.shape = Optional.of(GeoShape.parseCircle(arguments, query.account));
    }
    while (arguments.hasNext()) {
      String option = arguments.option();
      if (mayStore && isStore(option)) {
        query.destination = Optional.of(arguments.key());
        query.options.remove("storedist");
      } else {
        query.parseCommon(option);
      }
      query.options.add(option);
    }
    query.requireNoDetailsStored("STORE option in GEORADIUS");
    query.requireCountForAny();
    return query;
  }

  /** Whether that option of {@code GEORADIUS} is followed by a destination. */
  static boolean isStore(String option) {
    return option.equals("store") || option.equals("storedist");
  }

  /** Parses {@code GEOSEARCH} and {@code GEOSEARCHSTORE}, from the source key on. */
  static GeoQuery ofSearch(
      CommandContext context, Arguments arguments, Optional<Bytes> destination) {
    GeoQuery query = new GeoQuery(context, arguments);
    query.destination = destination;
    while (arguments.hasNext()) {
      String option = arguments.option();
      query.parseOfSearch(option);
      query.options.add(option);
    }
    query.requireNoDetailsStored("GEOSEARCHSTORE");
    query.requireEither("frommember", "fromlonlat", "FROMMEMBER or FROMLONLAT");
    query.requireEither("byradius", "bybox", "BYRADIUS and BYBOX");
    query.requireCountForAny();
    return query;
  }

  private void parseOfSearch(String option) {
    switch (option) {
      case "frommember" -> {
        requireSyntax(!has("fromlonlat") && arguments.left() >= 1);
        parseCenter(true);
      }
      case "fromlonlat" -> {
        requireSyntax(!has("frommember") && arguments.left() >= 2);
        parseCenter(false);
      }
      case "byradius" -> {
        requireSyntax(!has("bybox") && arguments.left() >= 2);
        shape = Optional.of(GeoShape.parseCircle(arguments, account));
      }
      case "bybox" -> {
        requireSyntax(!has("byradius") && arguments.left() >= 3);
        shape = Optional.of(GeoShape.parseBox(arguments, account));
      }
      case "storedist" -> requireSyntax(destination.isPresent());
      default -> parseCommon(option);
    }
  }

  private void parseCommon(String option) {
    switch (option) {
      case "asc" -> options.remove("desc");
      case "desc" -> options.remove("asc");
      case "count" -> count = arguments.number();
      default -> requireSyntax(option.equals("any") || DETAILS.contains(option));
    }
    if (count <= 0) {
      throw RedisSyntaxException.of("COUNT must be > 0");
    }
  }

  private void parseCenter(boolean byMember) {
    if (!byMember) {
      center = Optional.of(GeoPoint.parse(arguments, account));
      return;
    }
    Bytes member = arguments.element();
    center = GeoCommands.position(set, member);
    if (set.isPresent() && center.isEmpty()) {
      throw RedisSyntaxException.of("could not decode requested zset member");
    }
  }

  private void requireSyntax(boolean right) {
    if (!right) {
      throw arguments.syntaxError();
    }
  }

  private void requireNoDetailsStored(String subject) {
    if (destination.isPresent() && hasDetails()) {
      throw RedisSyntaxException.of(
          subject + " is not compatible with WITHDIST, WITHHASH and WITHCOORD options");
    }
  }

  private void requireEither(String one, String other, String both) {
    if (!has(one) && !has(other)) {
      throw RedisSyntaxException.of(
          "exactly one of " + both + " can be specified for " + arguments.nameAsSent());
    }
  }

  private void requireCountForAny() {
    if (has("any") && !has("count")) {
      throw RedisSyntaxException.of("the ANY argument requires COUNT argument");
    }
  }

  boolean has(String option) {
    return options.contains(option);
  }

  /** Whether the reply has more than the name of each member. */
  boolean hasDetails() {
    return DETAILS.stream().anyMatch(this::has);
  }

  Optional<FoundObject> set() {
    return set;
  }

  /** Present whenever the set exists. */
  GeoPoint center() {
    return center.orElseThrow();
  }

  /** Present whenever the set exists. */
  GeoShape shape() {
    return shape.orElseThrow();
  }

  Optional<Bytes> destination() {
    return destination;
  }

  long count() {
    return count;
  }

  /**
   * The destination's keyspace event. Only {@code GEORADIUS} names its center without an option.
   */
  EventName event() {
    return has("frommember") || has("fromlonlat")
        ? EventName.GEOSEARCHSTORE
        : EventName.GEORADIUSSTORE;
  }
}
