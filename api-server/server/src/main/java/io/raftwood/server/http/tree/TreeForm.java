package io.raftwood.server.http.tree;

import io.raftwood.bytes.Bytes;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.DatabaseParameter;
import io.raftwood.server.http.call.FormBody;
import io.raftwood.server.http.call.Guard;
import io.raftwood.server.http.call.IdempotencyKey;
import io.raftwood.server.http.call.Parameter;
import io.raftwood.server.http.call.PercentCode;
import io.raftwood.top.Subject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A form: {@code name=value} pairs separated by {@code &}, both percent-encoded UTF-8 with {@code
 * +} for a blank. Names that no call knows are ignored, unless they are a misspelled {@link Guard}.
 * Immutable. Methods throw {@link RequestRefusedException}.
 */
final class TreeForm {
  private static final int PAIRS_MAX = 1000;
  private static final Set<String> NAMES =
      Set.of(
          "tree_id",
          "key",
          "value",
          "old_value",
          "node_id",
          "prop_name",
          "from",
          "to",
          "prefix",
          "all",
          "limit",
          "reverse",
          "consistency");

  /** What guards or expires a record. A tree has none of these, and must not seem to. */
  private static final Map<String, String> NOT_FOR_WRITES =
      Map.of(
          "ver", "use old_value",
          "ttl", "trees have no expiry",
          "expires-in", "trees have no expiry");

  /** The names that can be echoed in a header. */
  private static final Pattern PLAIN_NAME = Pattern.compile("[\\w-]{1,32}");

  /** The values, decoded on demand; empty if the percent-encoding is broken. */
  private final Map<String, Supplier<Optional<Bytes>>> values = new HashMap<>();

  private final Set<String> repeated = new HashSet<>();

  /** Names that are not read: unknown ones, and those in the query string. */
  private final List<String> ignored = new ArrayList<>();

  private TreeForm(String text) {
    int at = 0;
    for (int pairs = 0; at <= text.length(); pairs++) {
      if (pairs == PAIRS_MAX) {
        throw new RequestRefusedException(Outcome.TOO_LONG, "body");
      }
      int separator = text.indexOf('&', at);
      int end = separator < 0 ? text.length() : separator;
      add(text, at, end);
      at = end + 1;
    }
  }

  private TreeForm(List<Parameter> parsed) {
    if (parsed.size() > PAIRS_MAX) {
      throw new RequestRefusedException(Outcome.TOO_LONG, "body");
    }
    parsed.forEach(parameter -> add(parameter.name(), () -> Optional.of(parameter.value())));
  }

  /** The form in the body of {@code call}, or in its line of a batch. */
  static TreeForm of(ApiExchange call) {
    TreeForm form = call.parsedForm().map(TreeForm::new).orElseGet(() -> of(FormBody.text(call)));
    for (String name : DatabaseParameter.NAMES) {
      form.find(name, Integer.MAX_VALUE)
          .ifPresent(given -> DatabaseParameter.check(call, given.toUtf8()));
    }
    Optional.ofNullable(form.values.get("tree_id"))
        .flatMap(Supplier::get)
        .ifPresent(tree -> call.uses(Subject.Kind.TREE, tree));
    form.ignored.addAll(call.query().names());
    return form;
  }

  /** Parses {@code text}, which has one character for each byte. */
  static TreeForm of(String text) {
    return new TreeForm(text);
  }

  /** The form in the body of {@code call}, which writes whatever the tree holds. */
  static TreeForm ofWrite(ApiExchange call) {
    return ofComparison(call).unconditional();
  }

  /** The form in the body of {@code call}, which writes, and reads {@link #oldValue}. */
  static TreeForm ofComparison(ApiExchange call) {
    return of(call).writing(call);
  }

  /** The form in the query string of {@code call}, whose body has entries. */
  static TreeForm ofLoad(ApiExchange call) {
    return of(call.query().toString()).writing(call).unconditional();
  }

  private TreeForm writing(ApiExchange call) {
    Guard.REVISION.refuseMisspelled(ignored);
    for (String name : ignored) {
      if (NOT_FOR_WRITES.containsKey(name)) {
        throw unread(name + ", " + NOT_FOR_WRITES.get(name));
      }
    }
    if (call.header(IdempotencyKey.HEADER).isEmpty()) {
      Guard.IDEMPOTENCY_KEY.refuseMisspelled(ignored);
    }
    return this;
  }

  private TreeForm unconditional() {
    for (String name : names()) {
      if (Guard.OLD_VALUE.isMeantBy(name)) {
        throw unread(name + ", use dt/setcas, or a condition of /txn");
      }
    }
    return this;
  }

  private List<String> names() {
    return Stream.concat(ignored.stream(), values.keySet().stream().sorted()).toList();
  }

  private void add(String text, int start, int end) {
    int nameEnd = start;
    while (nameEnd < end && text.charAt(nameEnd) != '=') {
      nameEnd++;
    }
    int valueStart = Math.min(nameEnd + 1, end);
    String name = text.substring(start, nameEnd);
    if (end > start) {
      add(
          decoded(name).map(Bytes::toUtf8).orElse(name),
          () -> decoded(text.substring(valueStart, end)));
    }
  }

  private void add(String name, Supplier<Optional<Bytes>> value) {
    if (!NAMES.contains(name) && !DatabaseParameter.NAMES.contains(name)) {
      ignored.add(name);
    } else if (values.put(name, value) != null) {
      repeated.add(name);
    }
  }

  /** Refuses {@code name}, which no call reads, in favour of {@code meant}. */
  void refuse(String name, String meant) {
    if (ignored.contains(name)) {
      throw unread(name + ", use " + meant);
    }
  }

  /** Refuses every name but {@code read}: a misspelled bound, for one, would widen a range. */
  void refuseAllBut(String... read) {
    Set<String> others = new TreeSet<>(values.keySet());
    others.removeAll(Set.of(read));
    others.remove("consistency");
    others.addAll(ignored);
    others.removeAll(DatabaseParameter.NAMES);
    if (!others.isEmpty()) {
      String name = others.iterator().next();
      throw unread(PLAIN_NAME.matcher(name).matches() ? name : "one of its parameters");
    }
  }

  private static RequestRefusedException unread(String what) {
    return new RequestRefusedException(Outcome.MISSPELLED_GUARD, what);
  }

  /** Whether {@code name} is {@code true}; it may also be {@code false} or absent. */
  boolean flag(String name) {
    return switch (find(name, Integer.MAX_VALUE).map(Bytes::toUtf8).orElse("false")) {
      case "true" -> true;
      case "false" -> false;
      default -> throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, name);
    };
  }

  /** The value of {@code name}, 0..{@code bytesMax} bytes; empty when absent. */
  Optional<Bytes> find(String name, int bytesMax) {
    if (repeated.contains(name)) {
      throw new RequestRefusedException(Outcome.DUPLICATE_PARAMETER, name);
    }
    Optional<Bytes> value =
        Optional.ofNullable(values.get(name)).map(given -> checked(name, given.get()));
    if (value.isPresent() && value.get().length() > bytesMax) {
      throw new RequestRefusedException(Outcome.TOO_LONG, name);
    }
    return value;
  }

  /** {@code old_value}, 0..{@code bytesMax} bytes; empty when absent. */
  Optional<Bytes> oldValue(int bytesMax) {
    Optional<Bytes> value = find("old_value", bytesMax);
    if (value.isEmpty()) {
      Guard.OLD_VALUE.refuseMisspelled(ignored);
    }
    return value;
  }

  /** The value of {@code name}, 0..{@code bytesMax} bytes, which must be given. */
  Bytes require(String name, int bytesMax) {
    return find(name, bytesMax)
        .orElseThrow(() -> new RequestRefusedException(Outcome.MISSING_PARAMETER, name));
  }

  /** The value of {@code name}, 1..{@code bytesMax} bytes, which must be given. */
  Bytes requireSome(String name, int bytesMax) {
    return Optional.of(require(name, bytesMax))
        .filter(value -> !value.isEmpty())
        .orElseThrow(() -> new RequestRefusedException(Outcome.MISSING_PARAMETER, name));
  }

  private static Bytes checked(String name, Optional<Bytes> value) {
    return value
        .filter(TreeForm::isUtf8)
        .orElseThrow(() -> new RequestRefusedException(Outcome.MALFORMED_ENCODING, name));
  }

  private static Optional<Bytes> decoded(String text) {
    return PercentCode.decode(text.replace('+', ' '));
  }

  /** Whether {@code bytes} are UTF-8: no stray byte, nothing overlong, no surrogate. */
  static boolean isUtf8(Bytes bytes) {
    return bytes.isUtf8(0, bytes.length());
  }
}
