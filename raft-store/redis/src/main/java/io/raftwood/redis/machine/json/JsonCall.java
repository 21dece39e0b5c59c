package io.raftwood.redis.machine.json;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.EventName;
import io.raftwood.kv.object.Documents;
import io.raftwood.kv.object.FoundObject;
import io.raftwood.kv.object.StoredObject;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.level.Feature;
import io.raftwood.memory.MemoryMeter;
import io.raftwood.raft.WorkAccount;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.json.JsonEdit;
import io.raftwood.redis.json.JsonPath;
import io.raftwood.redis.json.JsonValue;
import io.raftwood.redis.json.JsonValue.Kind;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.machine.command.RefusedException;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.CommandSignature;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import java.util.function.Function;

/** What all JSON commands do: parse their arguments, find a document, and store its new text. */
record JsonCall(CommandContext context, Arguments arguments) {
  static final RedisReply.Error NO_KEY =
      RedisReply.Error.of("could not perform this operation on a key that doesn't exist");

  /** A command that reads the document in its first argument. */
  static CommandSpec read(String name, int arity, Function<JsonCall, RedisReply> code) {
    return of(new CommandSignature(name, arity, false, 1, 1, 1), code);
  }

  /** A command that changes the document in its first argument. */
  static CommandSpec write(String name, int arity, Function<JsonCall, RedisReply> code) {
    return of(new CommandSignature(name, arity, true, 1, 1, 1), code);
  }

  static CommandSpec of(CommandSignature form, Function<JsonCall, RedisReply> code) {
    return CommandSpec.of(
            form, (context, arguments) -> code.apply(new JsonCall(context, arguments)))
        .with(CommandFlag.JSON)
        .since(Feature.JSON.level());
  }

  void steps(long steps) {
    context.account().steps(steps);
  }

  int level() {
    return context.level();
  }

  boolean isExact() {
    return Feature.EXACT_JSON.isEnabledAt(level());
  }

  JsonPath path() {
    return path(arguments.any());
  }

  JsonPath path(Bytes written) {
    return JsonPath.parse(written, level(), this::steps);
  }

  JsonPath optionalPath() {
    return arguments.hasNext() ? path() : JsonPath.ROOT;
  }

  JsonValue value() {
    return JsonValue.parse(arguments.any(), this::steps);
  }

  long optionalNumber(long otherwise) {
    return arguments.hasNext() ? arguments.number() : otherwise;
  }

  void expectEnd() {
    if (arguments.hasNext()) {
      throw arguments.wrongNumber();
    }
  }

  /** The document {@code key}, if there is one; refuses a key of another type. */
  Optional<JsonValue> find(Bytes key) {
    return context.found().object(key, ObjectType.JSON).map(this::root);
  }

  JsonValue root(FoundObject document) {
    // Ahead of the read, so that an I/O thread gives up without making it.
    steps(Documents.length(document) / WorkAccount.STEP_BYTES);
    MemoryMeter.useValue(Documents.length(document));
    return JsonValue.of(Documents.text(document), this::steps);
  }

  /** The document {@code key} for a change, there or not; refuses a key of another type. */
  StoredObject stored(Bytes key) {
    return context.stored().object(key, ObjectType.JSON);
  }

  /** Gives a document its text, and creates it if need be. It keeps its expiry. */
  void store(StoredObject document, Bytes text, EventName event) {
    JsonEdit.requireFitting(text.length());
    context.stored().context().budget().take(text.length());
    if (document.found().isEmpty()) {
      document.begin(ObjectType.JSON);
    }
    Documents.write(document, text);
    document.save(event);
  }

  /**
   * Edits each match of {@code path} that is of {@code kind}, once.
   *
   * @return a result for each match, empty for those of another kind
   */
  <T> List<Optional<T>> edit(
      Bytes key,
      JsonPath path,
      Kind kind,
      EventName event,
      BiFunction<JsonEdit, JsonValue, T> change) {
    expectEnd();
    StoredObject document = stored(key);
    JsonValue root = root(document.found().orElseThrow(() -> new RefusedException(NO_KEY)));
    JsonEdit edit = new JsonEdit(root);
    List<Optional<T>> results = new ArrayList<>();
    List<JsonValue> matches = path.selectDistinct(root);
    for (JsonValue match : matches) {
      results.add(match.kind() == kind ? Optional.of(change.apply(edit, match)) : Optional.empty());
    }
    if (path.legacy() && results.stream().allMatch(Optional::isEmpty)) {
      throw matches.isEmpty() ? noMatch(path) : wrongKind(kind);
    }
    if (!edit.isEmpty()) {
      store(document, edit.result(), event);
    }
    return results;
  }

  /** The reply to an {@link #edit}: all results, or for a legacy path the last one. */
  static RedisReply reply(JsonPath path, List<Optional<RedisReply>> results) {
    return path.legacy()
        ? last(results)
        : new RedisReply.Array(results.stream().map(one -> one.orElse(RedisReply.NIL)).toList());
  }

  static <T> T last(List<Optional<T>> results) {
    return results.stream().flatMap(Optional::stream).reduce((one, next) -> next).orElseThrow();
  }

  /** A number as an integer or a double. */
  static RedisReply number(JsonValue number) {
    OptionalLong integer = number.integer();
    return integer.isPresent()
        ? new RedisReply.Number(integer.getAsLong())
        : new RedisReply.Decimal(number.number());
  }

  static RedisSyntaxException noMatch(JsonPath path) {
    return RedisSyntaxException.of("Path '" + Arguments.shown(path.written()) + "' does not exist");
  }

  static RefusedException wrongKind(Kind expected) {
    return new RefusedException(
        new RedisReply.Error("WRONGTYPE", "the value at the path is no " + expected.token()));
  }
}
