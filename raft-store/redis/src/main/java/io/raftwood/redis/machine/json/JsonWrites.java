package io.raftwood.redis.machine.json;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.EventName;
import io.raftwood.kv.object.StoredObject;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.json.JsonEdit;
import io.raftwood.redis.json.JsonEdit.Fragment;
import io.raftwood.redis.json.JsonMerge;
import io.raftwood.redis.json.JsonPath;
import io.raftwood.redis.json.JsonValue;
import io.raftwood.redis.json.JsonValue.Kind;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.machine.command.RefusedException;
import io.raftwood.redis.machine.command.WorkLimit;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.CommandSignature;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The commands that set, merge and remove values. */
public final class JsonWrites {
  public static final List<CommandSpec> ALL =
      List.of(
          JsonCall.write("json.set", -4, JsonWrites::set),
          JsonCall.of(new CommandSignature("json.mset", -4, true, 1, -1, 3), JsonWrites::setMany),
          JsonCall.write("json.merge", 4, JsonWrites::merge),
          JsonCall.write("json.del", -2, JsonWrites::delete).with(CommandFlag.ALLOWED_WHEN_FULL),
          JsonCall.write("json.forget", -2, JsonWrites::delete).with(CommandFlag.ALLOWED_WHEN_FULL),
          JsonCall.write("json.clear", -2, JsonWrites::clear).with(CommandFlag.ALLOWED_WHEN_FULL));

  private static final Fragment ZERO = Fragment.scalar("0");

  private JsonWrites() {}

  /** Whether a value may be created, and whether one may be replaced. */
  private record Condition(boolean creates, boolean replaces) {
    static final Condition NONE = new Condition(true, true);

    static Condition parse(Arguments arguments) {
      Condition condition = NONE;
      while (arguments.hasNext()) {
        String option = arguments.option();
        if (option.equals("format") || option.equals("fpha")) {
          throw RedisSyntaxException.of("the options FORMAT and FPHA are not supported");
        }
        if (!condition.equals(NONE) || !option.equals("nx") && !option.equals("xx")) {
          throw arguments.syntaxError();
        }
        condition = new Condition(option.equals("nx"), option.equals("xx"));
      }
      return condition;
    }
  }

  /** What a command makes of the values at its path. */
  private interface Change {
    /** What becomes of a value, or of a place that has none yet. */
    Fragment apply(Optional<JsonValue> old);

    default void replace(JsonEdit edit, List<JsonValue> matches) {
      matches.forEach(match -> edit.replace(match, apply(Optional.of(match))));
    }
  }

  /** Where there is nothing to merge it with, RedisJSON stores the patch with its nulls. */
  private record Merge(JsonValue patch) implements Change {
    @Override
    public Fragment apply(Optional<JsonValue> old) {
      return Fragment.of(old.isPresent() ? JsonMerge.merged(old, patch) : patch);
    }

    @Override
    public void replace(JsonEdit edit, List<JsonValue> matches) {
      JsonMerge.mergeEach(edit, matches, patch);
    }
  }

  private static RedisReply set(JsonCall call) {
    Bytes key = call.arguments().key();
    JsonPath path = call.path();
    JsonValue value = call.value();
    Condition condition = Condition.parse(call.arguments());
    StoredObject document = call.stored(key);
    Optional<Bytes> text;
    if (path.isRoot()) {
      // The old text is not read.
      boolean allowed = document.found().isPresent() ? condition.replaces : condition.creates;
      text = Optional.of(value.text()).filter(whole -> allowed);
    } else if (document.found().isEmpty() && !condition.creates && call.isExact()) {
      text = Optional.empty();
    } else {
      Fragment fragment = Fragment.of(value);
      text = changed(document.found().map(call::root), path, condition, old -> fragment);
    }
    return stored(call, document, text, EventName.JSON_SET);
  }

  private static RedisReply merge(JsonCall call) {
    StoredObject document = call.stored(call.arguments().key());
    JsonPath path = call.path();
    JsonValue patch = call.value();
    Change change =
        call.isExact() ? new Merge(patch) : old -> Fragment.of(JsonMerge.merged(old, patch));
    Optional<Bytes> text = changed(document.found().map(call::root), path, Condition.NONE, change);
    return stored(call, document, text, EventName.JSON_MERGE);
  }

  private static RedisReply stored(
      JsonCall call, StoredObject document, Optional<Bytes> text, EventName event) {
    text.ifPresent(next -> call.store(document, next, event));
    return text.isPresent() ? RedisReply.OK : RedisReply.NIL;
  }

  /** The text once {@code path} has what {@code value} makes of each match; empty if it cannot. */
  private static Optional<Bytes> changed(
      Optional<JsonValue> root, JsonPath path, Condition condition, Change value) {
    if (path.isRoot()) {
      return Optional.of(value.apply(root).text());
    }
    if (root.isEmpty()) {
      throw RedisSyntaxException.of("new objects must be created at the root");
    }
    JsonEdit edit = new JsonEdit(root.get());
    List<JsonValue> matches = path.selectDistinct(root.get());
    if (matches.isEmpty() && condition.creates) {
      Bytes name = newName(path);
      path.parent().select(root.get()).stream()
          .filter(parent -> parent.kind() == Kind.OBJECT)
          .forEach(parent -> edit.addMember(parent, name, value.apply(Optional.empty())));
    } else if (condition.replaces) {
      value.replace(edit, matches);
    }
    return edit.isEmpty() ? Optional.empty() : Optional.of(edit.result());
  }

  private static Bytes newName(JsonPath path) {
    if (!path.isStatic()) {
      throw RedisSyntaxException.of(
          "wrong static path: only names and indexes can lead to a new value");
    }
    return path.lastName().orElseThrow(() -> RedisSyntaxException.of("array index out of range"));
  }

  /** Makes all texts before it stores one. */
  private static RedisReply setMany(JsonCall call) {
    if (call.arguments().left() % 3 != 0) {
      throw call.arguments().wrongNumber();
    }
    WorkLimit limit = call.context().stored().workLimit();
    Map<Bytes, Bytes> texts = new LinkedHashMap<>();
    while (call.arguments().hasNext()) {
      Bytes key = call.arguments().key();
      JsonPath path = call.path();
      Fragment value = Fragment.of(call.value());
      Optional<JsonValue> root =
          Optional.ofNullable(texts.get(key))
              .map(text -> JsonValue.of(text, call::steps))
              .or(() -> call.stored(key).found().filter(old -> !path.isRoot()).map(call::root));
      Bytes text =
          changed(root, path, Condition.NONE, old -> value)
              .orElseThrow(() -> JsonCall.noMatch(path));
      JsonEdit.requireFitting(text.length());
      Bytes earlier = texts.put(key, text);
      limit.take(text.slice(earlier == null ? 0 : Math.min(earlier.length(), text.length())));
    }
    texts.forEach((key, text) -> call.store(call.stored(key), text, EventName.JSON_MSET));
    return RedisReply.OK;
  }

  /** As in Redis 8, a document goes with the last child of its root. */
  private static RedisReply delete(JsonCall call) {
    Bytes key = call.arguments().key();
    JsonPath path = call.optionalPath();
    call.expectEnd();
    StoredObject document = call.stored(key);
    if (document.found().isEmpty()) {
      return new RedisReply.Number(0);
    }
    if (path.isRoot()) {
      drop(call, document, key);
      return new RedisReply.Number(1);
    }
    JsonValue root = call.root(document.found().get());
    JsonEdit edit = new JsonEdit(root);
    path.select(root).forEach(edit::remove);
    int removed = edit.settle();
    if (removed > 0) {
      Bytes text = edit.result();
      if (JsonValue.of(text, call::steps).isEmpty()) {
        drop(call, document, key);
      } else {
        call.store(document, text, EventName.JSON_DEL);
      }
    }
    return new RedisReply.Number(removed);
  }

  private static void drop(JsonCall call, StoredObject document, Bytes key) {
    document.report(EventName.JSON_DEL);
    call.context().stored().clear(key);
  }

  private static RedisReply clear(JsonCall call) {
    Bytes key = call.arguments().key();
    JsonPath path = call.optionalPath();
    call.expectEnd();
    StoredObject document = call.stored(key);
    JsonValue root =
        call.root(document.found().orElseThrow(() -> new RefusedException(JsonCall.NO_KEY)));
    JsonEdit edit = new JsonEdit(root);
    for (JsonValue match : path.select(root)) {
      if (match.isContainer()) {
        edit.clear(match);
      } else if (match.kind() == Kind.NUMBER && match.number() != 0) {
        edit.replace(match, ZERO);
      }
    }
    int cleared = edit.settle();
    if (cleared > 0) {
      call.store(document, edit.result(), EventName.JSON_CLEAR);
    }
    return new RedisReply.Number(cleared);
  }
}
