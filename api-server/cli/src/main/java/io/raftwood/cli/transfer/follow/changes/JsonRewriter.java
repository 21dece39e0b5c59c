package io.raftwood.cli.transfer.follow.changes;

import static io.raftwood.cli.transfer.follow.changes.JsonDialect.REDIS_8_8;
import static io.raftwood.cli.transfer.follow.changes.JsonDialect.REDIS_JSON_2;
import static io.raftwood.cli.transfer.follow.changes.JsonDialect.UNKNOWN;
import static io.raftwood.cli.transfer.follow.changes.JsonDialect.VALKEY;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.json.JsonPath;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.RespCodec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Rewrites a JSON command, which a module replicates as it came, to commands with the effect that
 * it had in the source. A name such as {@code json.del:keep} is a function of {@code apply.lua}.
 */
record JsonRewriter(JsonDialect dialect) {
  private static final String ROOT = "$";
  private static final Set<String> CREATING = Set.of("json.set", "json.merge");
  private static final Set<String> DELETING = Set.of("json.del", "json.forget");

  /** Unions can repeat a match, and a negative index can lie before the start. */
  private static final Pattern UNLIKE_8_8 = Pattern.compile(",|\\[\\s*-");

  /** Modules differ in what they make of integers that a double cannot hold. */
  private static final Pattern LARGE_INTEGER = Pattern.compile("\\s*-?\\d{16,}\\s*");

  /**
   * The commands with the effect of {@code original}, whose name in lower case is {@code verb}.
   *
   * @throws RedisSyntaxException if there are none
   */
  List<List<Bytes>> rewrite(String verb, List<Bytes> original) {
    if (verb.equals("json.mset")) {
      return settingEach(original);
    }
    List<Bytes> command = new ArrayList<>(original);
    command.set(0, Bytes.utf8(verb));
    if (command.size() == (verb.equals("json.strappend") ? 3 : 2)) {
      command.add(2, Bytes.utf8(ROOT));
    }
    String path = fromRoot(command.get(2));
    command.set(2, Bytes.utf8(path));
    if (path.equals(ROOT) && (verb.equals("json.set") || DELETING.contains(verb))) {
      return List.of(command);
    }
    require(dialect != UNKNOWN, "a change within a document");
    return dialect == VALKEY
        ? List.of(asValkey(verb, path, command))
        : asRedisJson(verb, path, command);
  }

  private static String fromRoot(Bytes path) {
    String text = path.toUtf8();
    if (!JsonPath.isLegacy(path)) {
      return text;
    }
    return text.equals(".") ? ROOT : ROOT + (text.startsWith(".") ? "" : ".") + text;
  }

  /** Some versions find all paths before they set the first, and others go one by one. */
  private List<List<Bytes>> settingEach(List<Bytes> command) {
    List<List<Bytes>> commands = new ArrayList<>();
    Map<Bytes, List<Optional<PortablePath>>> paths = new HashMap<>();
    for (int at = 1; at + 2 < command.size(); at += 3) {
      Optional<PortablePath> path = PortablePath.parse(fromRoot(command.get(at + 1)));
      var earlier = paths.computeIfAbsent(command.get(at), key -> new ArrayList<>());
      require(earlier.stream().allMatch(other -> areApart(path, other)), "paths that may overlap");
      earlier.add(path);
      commands.addAll(
          rewrite(
              "json.set",
              RespCodec.command(
                  "json.set", command.get(at), command.get(at + 1), command.get(at + 2))));
    }
    return commands;
  }

  private static boolean areApart(Optional<PortablePath> one, Optional<PortablePath> other) {
    return one.isPresent() && other.isPresent() && !one.get().overlaps(other.get());
  }

  private List<List<Bytes>> asRedisJson(String verb, String path, List<Bytes> command) {
    Bytes key = command.get(1);
    List<List<Bytes>> commands = new ArrayList<>();
    String matches = "some";
    if (dialect != REDIS_8_8 || UNLIKE_8_8.matcher(path).find()) {
      PortablePath portable = PortablePath.parse(path).orElseThrow(() -> unlike("this path"));
      // Older versions filter an object in another way, and delete elements in a wrong order.
      portable
          .filtered()
          .ifPresent(
              array -> commands.add(RespCodec.command(verb + ":expect", key, array, "array")));
      matches = DELETING.contains(verb) && path.matches(".*(\\*|\\*]|\\)])") ? "one" : matches;
    }
    // RedisJSON replicates only what has had a match. It finds one for an index before the start
    // of an array, and can be set up to create missing parents.
    if (!CREATING.contains(verb)) {
      commands.add(RespCodec.command(verb + ":expect", key, path, matches));
    }
    commands.add(
        switch (verb) {
          case "json.del", "json.forget" ->
              dialect == REDIS_JSON_2 ? emulated(command, "keep") : command;
          // Version 8 rounds the result to the type of the array, which may have 16 bits.
          case "json.numincrby", "json.nummultby" ->
              computing(command, dialect == REDIS_JSON_2 || endsWithName(path) ? "any" : "whole");
          default -> command;
        });
    return commands;
  }

  private static boolean endsWithName(String path) {
    return path.equals(ROOT) || path.matches(".*([^*\\]]|['\"]])");
  }

  private List<Bytes> asValkey(String verb, String path, List<Bytes> command) {
    // It finds a value again by a JSON pointer, in which these two characters are special.
    require(
        PortablePath.parse(path).filter(one -> !one.several()).isPresent()
            && !path.contains("/")
            && !path.contains("~"),
        "this path");
    return switch (verb) {
      case "json.del", "json.forget" -> emulated(command, "keep");
      case "json.clear" -> emulated(command, "scalars");
      case "json.merge" -> emulated(command, "strip");
      case "json.numincrby", "json.nummultby" -> computing(command, "printf");
      case "json.arrtrim" -> {
        // Its bounds do not count from the end.
        long start = Math.max(0, Arguments.number(command.get(3)));
        long stop = Arguments.number(command.get(4));
        yield RespCodec.command(
            verb, command.get(1), path, stop < 0 ? 1 : start, Math.max(0, stop));
      }
      default -> command;
    };
  }

  private List<Bytes> computing(List<Bytes> command, String results) {
    require(!LARGE_INTEGER.matcher(command.get(3).toUtf8()).matches(), "so large an operand");
    command.add(Bytes.utf8(results));
    return emulated(command, "compute");
  }

  private static List<Bytes> emulated(List<Bytes> command, String function) {
    command.set(0, command.get(0).concat(Bytes.utf8(":" + function)));
    return command;
  }

  private void require(boolean possible, String what) {
    if (!possible) {
      throw unlike(what);
    }
  }

  private RedisSyntaxException unlike(String what) {
    return RedisSyntaxException.of(what + " may mean something else in " + dialect.label());
  }
}
