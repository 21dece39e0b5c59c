package io.raftwood.server.http.batch;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.transaction.Expectation;
import io.raftwood.server.http.batch.BatchFields.MalformedException;
import io.raftwood.server.http.batch.TransactionLine.Clause;
import io.raftwood.server.http.call.NumberText;
import io.raftwood.server.http.call.Parameter;
import io.raftwood.server.http.call.Route;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The fields of one line of a transaction: those of a call in a batch, and in conditions what is
 * expected. An unknown field of a condition is refused: the condition would hold too often.
 */
final class TransactionFields implements LineFields<TransactionLine> {
  private static final Map<String, Clause> PLACES =
      Map.of(
          "if", Clause.IF,
          "if-not", Clause.IF_NOT,
          "then", Clause.THEN,
          "call", Clause.THEN,
          "else", Clause.ELSE);

  /** Calls that can be conditions, and what each can expect. */
  private static final Map<String, Set<String>> CONDITIONS = conditions();

  private static final Set<String> NAMES = Set.of("key", "tb", "tree_id", "body", "val");

  private final Map<String, Route> calls;
  private final BatchFields fields;
  private final List<Parameter> taken = new ArrayList<>();
  private Optional<Clause> place = Optional.empty();
  private String name = "";

  /** For calls of {@code calls}, the endpoints by name. */
  TransactionFields(Map<String, Route> calls) {
    this.calls = calls;
    this.fields = new BatchFields(calls);
  }

  private static Map<String, Set<String>> conditions() {
    Map<String, Set<String>> all = new HashMap<>();
    List.of("get", "hget")
        .forEach(call -> all.put(call, Set.of("ver", "rev", "val", "min", "max")));
    all.put("dt/get", Set.of("ver", "val", "min", "max"));
    all.put("zscore", Set.of("ver", "rev", "min", "max"));
    List.of("exist", "hexist", "sismember", "zismember")
        .forEach(call -> all.put(call, Set.of("ver", "rev")));
    return all;
  }

  @Override
  public boolean isCall(String field) {
    return PLACES.containsKey(field);
  }

  /** The binary format has no clause field: the clause's keyword precedes the call's name. */
  @Override
  public void call(String field, String called) {
    if (place.isPresent()) {
      throw new MalformedException("more than one call");
    }
    int blank = field.isEmpty() ? called.indexOf(' ') : -1;
    String word = !field.isEmpty() ? field : blank < 0 ? "call" : called.substring(0, blank);
    place = Optional.ofNullable(PLACES.get(word));
    name = called.substring(blank + 1);
    if (place.isEmpty()) {
      throw new MalformedException("neither if, if-not, then, else nor call");
    }
  }

  @Override
  public void take(String field, Bytes value) {
    taken.add(new Parameter(field, value));
  }

  @Override
  public TransactionLine line(int number) {
    Clause found =
        place.orElseThrow(() -> new MalformedException("neither if, if-not, then, else nor call"));
    if (!calls.containsKey(name)) {
      throw new MalformedException("no such call in a transaction");
    }
    fields.call("", name);
    Map<String, Bytes> expected = new HashMap<>();
    for (Parameter field : taken) {
      if (field.name().equals("idempotency-key")) {
        throw new MalformedException("a transaction has one key, in the header");
      }
      refuseVersionZero(field);
      if (!found.isCondition() || !isExpected(field.name())) {
        fields.take(field.name(), field.value());
      } else if (expected.put(field.name(), field.value()) != null) {
        throw new MalformedException("a field is given more than once");
      }
    }
    return new TransactionLine(found, fields.line(number), expectation(expected));
  }

  /** A write would take it for "any version", although a condition takes it for "absent". */
  private void refuseVersionZero(Parameter field) {
    if (calls.get(name).family().writes()
        && field.name().equals("ver")
        && NumberText.signed64(field.value().toUtf8()).equals(OptionalLong.of(0))) {
      throw new MalformedException("ver 0 on a write, use a condition");
    }
  }

  /** Whether a field of a condition says what is expected, and does not name the record. */
  private boolean isExpected(String field) {
    Set<String> expectations = CONDITIONS.get(name);
    if (expectations == null) {
      throw new MalformedException("no condition: it does not read one record");
    }
    boolean expected = expectations.contains(field);
    boolean member = field.equals("val") && !calls.get(name).takesBody();
    if (!expected && (!NAMES.contains(field) || member)) {
      throw new MalformedException("a condition of this call has no such field");
    }
    return expected;
  }

  private static Expectation expectation(Map<String, Bytes> expected) {
    OptionalLong version = number(expected, "ver");
    if (version.orElse(0) < 0) {
      throw new MalformedException("ver is no version");
    }
    OptionalLong revision = number(expected, "rev");
    if (revision.orElse(0) < 0) {
      throw new MalformedException("rev is no revision");
    }
    return new Expectation(
        version,
        Optional.ofNullable(expected.get("val")),
        number(expected, "min"),
        number(expected, "max"),
        revision);
  }

  private static OptionalLong number(Map<String, Bytes> expected, String field) {
    Bytes text = expected.get(field);
    if (text == null) {
      return OptionalLong.empty();
    }
    OptionalLong number = NumberText.signed64(text.toUtf8());
    if (number.isEmpty()) {
      throw new MalformedException(field + " is no whole number");
    }
    return number;
  }
}
