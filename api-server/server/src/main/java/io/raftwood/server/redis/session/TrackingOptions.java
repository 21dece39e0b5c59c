package io.raftwood.server.redis.session;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.syntax.Arguments;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The options of {@code CLIENT TRACKING ON}.
 *
 * @param redirect the ID of the connection that gets the invalidations; 0 = the client's own
 * @param prefixes sorted; at least one in the mode {@link Mode#BCAST}, and none in the others
 */
public record TrackingOptions(Mode mode, boolean noLoop, long redirect, List<Bytes> prefixes) {
  private static final int PREFIXES_MAX = 1024;
  private static final int PREFIX_BYTES_MAX = 1024;

  /** Which keys are tracked. */
  public enum Mode {
    DEFAULT,
    BCAST,
    OPTIN,
    OPTOUT
  }

  /** Throws a {@link RedisSyntaxException} if the prefixes are not valid. */
  public TrackingOptions {
    if (mode != Mode.BCAST && !prefixes.isEmpty()) {
      throw LocalCommand.refused("PREFIX needs BCAST");
    }
    prefixes = prefixes.stream().distinct().limit(PREFIXES_MAX + 1).sorted().toList();
    if (prefixes.size() > PREFIXES_MAX
        || prefixes.stream().anyMatch(prefix -> prefix.length() > PREFIX_BYTES_MAX)) {
      throw LocalCommand.refused(
          "a connection has at most %d prefixes of %d bytes each"
              .formatted(PREFIXES_MAX, PREFIX_BYTES_MAX));
    }
    for (int i = 1; i < prefixes.size(); i++) {
      if (prefixes.get(i).startsWith(prefixes.get(i - 1))) {
        throw LocalCommand.refused(
            "the prefixes '%s' and '%s' overlap"
                .formatted(
                    UnknownCommand.shown(prefixes.get(i - 1)),
                    UnknownCommand.shown(prefixes.get(i))));
      }
    }
  }

  /** Parses the arguments after {@code ON}. */
  public static TrackingOptions parse(List<Bytes> arguments) {
    Mode mode = Mode.DEFAULT;
    boolean noLoop = false;
    long redirect = 0;
    List<Bytes> prefixes = new ArrayList<>();
    for (Iterator<Bytes> rest = arguments.iterator(); rest.hasNext(); ) {
      switch (Arguments.lower(rest.next())) {
        case "bcast" -> mode = only(mode, Mode.BCAST);
        case "optin" -> mode = only(mode, Mode.OPTIN);
        case "optout" -> mode = only(mode, Mode.OPTOUT);
        case "noloop" -> noLoop = true;
        case "prefix" -> prefixes.add(value(rest));
        case "redirect" -> redirect = onlyId(redirect, Arguments.number(value(rest)));
        default -> throw LocalCommand.refused("syntax error");
      }
    }
    boolean allKeys = mode == Mode.BCAST && prefixes.isEmpty();
    return new TrackingOptions(mode, noLoop, redirect, allKeys ? List.of(Bytes.EMPTY) : prefixes);
  }

  private static Mode only(Mode earlier, Mode mode) {
    if (earlier != Mode.DEFAULT && earlier != mode) {
      throw LocalCommand.refused(earlier + " and " + mode + " cannot be combined");
    }
    return mode;
  }

  private static long onlyId(long earlier, long id) {
    if (earlier != 0 || id <= 0) {
      throw LocalCommand.refused("REDIRECT takes the ID of one connection");
    }
    return id;
  }

  private static Bytes value(Iterator<Bytes> rest) {
    if (!rest.hasNext()) {
      throw LocalCommand.refused("syntax error");
    }
    return rest.next();
  }

  /** These options on a connection that already tracks, whose prefixes stay. */
  TrackingOptions after(TrackingOptions earlier) {
    boolean opposite = mode != Mode.DEFAULT && earlier.mode != Mode.DEFAULT;
    if (mode != earlier.mode && (opposite || mode == Mode.BCAST || earlier.mode == Mode.BCAST)) {
      throw LocalCommand.refused("turn tracking off before changing its mode");
    }
    return new TrackingOptions(
        mode,
        noLoop,
        redirect,
        Stream.concat(earlier.prefixes.stream(), prefixes.stream()).toList());
  }
}
