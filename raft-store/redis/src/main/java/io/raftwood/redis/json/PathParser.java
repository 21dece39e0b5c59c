package io.raftwood.redis.json;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.document.JsonParser;
import io.raftwood.level.Feature;
import io.raftwood.redis.RedisNumbers;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.json.JsonPath.Search;
import io.raftwood.redis.json.JsonPath.Segment;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BiPredicate;
import java.util.function.LongConsumer;

/** Parses the paths of RedisJSON, whose grammar is looser than that of RFC 9535. Used once. */
final class PathParser {
  private static final int BYTES_MAX = 1 << 16;
  private static final int NESTING_MAX = 32;
  private static final int STEPS_PER_BYTE = 16;
  private static final int STEPS_PER_PAIR = 8;

  /** What ends a name that has no quotes, or a literal. */
  private static final String DELIMITERS = ".[]*()=!<>&|,'\"?~ \t\r\n";

  /** Longer operators come before those that they begin with. */
  private static final List<String> OPERATORS = List.of("==", "!=", "<=", ">=", "<", ">");

  private final Bytes path;
  private final JsonOrder order;
  private final boolean exact;
  private final LongConsumer steps;
  private int at;
  private int nesting;

  /** The values of one side of a comparison, for the child that is tested. */
  private interface Operand {
    /** Unless {@code all} are asked for, there are two at most. */
    List<JsonValue> values(JsonValue child, Search search, boolean all);
  }

  private PathParser(Bytes path, int level, LongConsumer steps) {
    this.path = path;
    this.order = new JsonOrder(level);
    this.exact = Feature.EXACT_JSON.isEnabledAt(level);
    this.steps = steps;
  }

  static JsonPath parse(Bytes path, int level, LongConsumer steps) {
    if (path.length() > BYTES_MAX) {
      throw RedisSyntaxException.of("a path has at most " + BYTES_MAX + " bytes");
    }
    steps.accept((long) STEPS_PER_BYTE * path.length());
    return new PathParser(path, level, steps).whole();
  }

  private JsonPath whole() {
    require(path.isUtf8(0, path.length()), "UTF-8");
    boolean modern = !JsonPath.isLegacy(path);
    List<Segment> segments = new ArrayList<>();
    if (modern || path.equals(JsonPath.ROOT.written())) {
      at++;
    } else if ((exact || !path.isEmpty()) && !sees(".") && !sees("[")) {
      segments.add(new Segment(false, List.of(plain())));
    }
    segments.addAll(segments());
    require(at == path.length(), "'.' or '['");
    return new JsonPath(path, !modern, segments);
  }

  private int peek() {
    return at < path.length() ? path.at(at) : -1;
  }

  private boolean sees(String token) {
    for (int i = 0; i < token.length(); i++) {
      if (at + i >= path.length() || path.at(at + i) != token.charAt(i)) {
        return false;
      }
    }
    return true;
  }

  private boolean take(String token) {
    boolean found = sees(token);
    at += found ? token.length() : 0;
    return found;
  }

  private void skipSpaces() {
    while (peek() >= 0 && peek() <= ' ') {
      at++;
    }
  }

  private boolean takeNext(String token) {
    skipSpaces();
    return take(token);
  }

  private void require(boolean holds, String expected) {
    if (!holds) {
      throw RedisSyntaxException.of("invalid path: expected " + expected + " at byte " + at);
    }
  }

  private List<Segment> segments() {
    List<Segment> segments = new ArrayList<>();
    while (sees(".") || sees("[")) {
      boolean descends = take("..");
      if (!descends) {
        take(".");
      }
      segments.add(new Segment(descends, take("[") ? bracketed() : List.of(plain())));
    }
    return segments;
  }

  private Selector plain() {
    if (take("*")) {
      return Selector.Filter.ALL;
    }
    Bytes name = word(exact ? "~" : "");
    require(!name.isEmpty(), "a name");
    return new Selector.Name(JsonParser.quoted(name));
  }

  /** Reads up to the next of the delimiters that is not {@code allowed}. */
  private Bytes word(String allowed) {
    int from = at;
    while (peek() >= 0 && (DELIMITERS.indexOf(peek()) < 0 || allowed.indexOf(peek()) >= 0)) {
      at++;
    }
    return path.slice(from, at);
  }

  private List<Selector> bracketed() {
    List<Selector> selectors = new ArrayList<>();
    do {
      selectors.add(selector());
    } while (takeNext(","));
    require(take("]"), "']'");
    return selectors;
  }

  private Selector selector() {
    if (takeNext("*")) {
      return Selector.Filter.ALL;
    }
    if (take("?")) {
      return new Selector.Filter(disjunction());
    }
    if (sees("'") || sees("\"")) {
      return new Selector.Name(string().text());
    }
    OptionalLong from = integer();
    if (!takeNext(":")) {
      require(from.isPresent(), "an index, a quoted name, '*' or '?'");
      return new Selector.Index(from.getAsLong());
    }
    long to = integer().orElse(Long.MAX_VALUE);
    long step = takeNext(":") ? integer().orElse(1) : 1;
    require(step > 0, "a step above 0");
    return new Selector.Slice(from.orElse(0), to, step);
  }

  private OptionalLong integer() {
    skipSpaces();
    int from = at;
    while (peek() == '-' || peek() >= '0' && peek() <= '9') {
      at++;
    }
    OptionalLong number = RedisNumbers.whole(path.slice(from, at));
    require(at == from || number.isPresent(), "an integer of 64 bits");
    return number;
  }

  /** A string in either kind of quotes, with the escapes of JSON and {@code \'}. */
  private JsonValue string() {
    int quote = path.at(at++);
    ByteWriter json = new ByteWriter().u8('"');
    while (peek() != quote) {
      boolean escaped = take("\\");
      int next = peek();
      require(next >= 0, "the end of a string");
      if (next == '"' || escaped && next != '\'') {
        json.u8('\\');
      }
      json.u8(path.at(at++));
    }
    at++;
    return JsonValue.parse(json.u8('"').toBytes(), steps);
  }

  private BiPredicate<JsonValue, Search> disjunction() {
    require(++nesting <= NESTING_MAX, "at most " + NESTING_MAX + " filters within each other");
    List<List<BiPredicate<JsonValue, Search>>> alternatives = new ArrayList<>();
    do {
      List<BiPredicate<JsonValue, Search>> terms = new ArrayList<>();
      do {
        terms.add(term());
      } while (takeNext("&&"));
      alternatives.add(terms);
    } while (take("||"));
    nesting--;
    return (child, search) -> {
      for (List<BiPredicate<JsonValue, Search>> terms : alternatives) {
        steps.accept((long) STEPS_PER_BYTE * terms.size());
        if (allHold(terms, child, search)) {
          return true;
        }
      }
      return false;
    };
  }

  /** This runs for each child, where a stream would cost as much as the terms. */
  private static boolean allHold(
      List<BiPredicate<JsonValue, Search>> terms, JsonValue child, Search search) {
    for (BiPredicate<JsonValue, Search> term : terms) {
      if (!term.test(child, search)) {
        return false;
      }
    }
    return true;
  }

  private BiPredicate<JsonValue, Search> term() {
    if (takeNext("(")) {
      BiPredicate<JsonValue, Search> inner = disjunction();
      require(take(")"), "')'");
      return inner;
    }
    Operand left = operand();
    if (takeNext("=~")) {
      throw RedisSyntaxException.of("regular expressions (=~) are not supported in paths");
    }
    for (String operator : OPERATORS) {
      if (take(operator)) {
        Operand right = operand();
        return (child, search) ->
            search.releasing(() ->
                holds(
                    left.values(child, search, exact),
                    operator,
                    right.values(child, search, exact)));
      }
    }
    return (child, search) -> !left.values(child, search, false).isEmpty();
  }

  private Operand operand() {
    boolean fromRoot = takeNext("$");
    if (fromRoot || take("@")) {
      int place = at;
      List<Segment> segments = segments();
      return (child, search, all) ->
          fromRoot ? search.probeRoot(place, segments, all) : search.probe(segments, child, all);
    }
    List<JsonValue> literal = List.of(sees("'") || sees("\"") ? string() : scalar());
    return (child, search, all) -> literal;
  }

  private JsonValue scalar() {
    Bytes word = word(".");
    require(
        !word.isEmpty() && word.at(0) != '{', "a path, a string, a number, true, false or null");
    return JsonValue.parse(word, steps);
  }

  /** A comparison holds if it does for any pair of values, and {@code !=} if no pair is equal. */
  private boolean holds(List<JsonValue> left, String operator, List<JsonValue> right) {
    if (operator.equals("!=")) {
      return !holds(left, "==", right);
    }
    boolean several = left.size() > 1 || right.size() > 1;
    if (right.isEmpty() || several && !exact) {
      return false;
    }
    for (JsonValue one : left) {
      for (JsonValue other : right) {
        if (several) {
          steps.accept(STEPS_PER_PAIR);
        }
        if (order.holds(one, operator, other)) {
          return true;
        }
      }
    }
    return false;
  }
}
