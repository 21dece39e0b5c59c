package io.raftwood.cli.kv;

import com.alibaba.fastjson2.JSONException;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.Target;
import io.raftwood.cli.command.CommandFailedException;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Hints about Redis objects that a command on records has skipped. They are omitted if the node
 * cannot tell, for example because the user may not read.
 */
record RedisRemarks(KvSession session) {
  /**
   * Runs {@code request}, and improves the message of its failure if {@code key} is a Redis object.
   * Below feature level 10, a node calls such a key not found.
   */
  int explaining(Bytes key, IntSupplier request) {
    try {
      return request.getAsInt();
    } catch (CommandFailedException failure) {
      Optional<String> better =
          switch (failure.token()) {
            case "not-found" -> whatIs(key);
            case "wrong-kind" -> whatIs(key).or(() -> Optional.of(advice(key, "object")));
            default -> Optional.empty();
          };
      throw better
          .map(text -> new CommandFailedException(failure.exitCode(), failure.token(), text))
          .orElse(failure);
    }
  }

  /** A hint with the type of {@code key}, if it is a Redis object. */
  Optional<String> whatIs(Bytes key) {
    return quietly(() -> keys().describe(key))
        .filter(found -> !found.type().equals("string"))
        .map(found -> advice(key, found.type().replace("zset", "sorted set")));
  }

  private String advice(Bytes key, String type) {
    return ("key %1$s is a Redis %2$s; 'raftwood kv redis get %3$s' shows it,"
            + " and 'raftwood kv redis del %3$s' deletes it")
        .formatted(
            Target.quoted(key), type, Target.command(Target.argument(key), session.database()));
  }

  /** Warns that a listing may have skipped objects. Scans only one step, to bound the cost. */
  void notListed(Bytes prefix) {
    String option = prefix.isEmpty() ? "" : " --prefix " + Target.argument(prefix);
    Predicate<RedisKeys.Page> remark =
        first -> {
          if (!first.keys().isEmpty() || !first.last()) {
            session.warn(
                "raftwood: Redis objects, such as hashes, are not included; '"
                    + Target.command("raftwood kv redis keys" + option, session.database())
                    + "' lists all types");
          }
          return false;
        };
    quietly(() -> {
      keys().scan(RedisKeys.beginningWith(prefix), RedisKeys.OBJECT, false, remark);
      return Optional.empty();
    });
  }

  private RedisKeys keys() {
    return new RedisKeys(session::sendOnce, session.database());
  }

  private static <T> Optional<T> quietly(Supplier<Optional<T>> question) {
    try {
      return question.get();
    } catch (CommandFailedException | JSONException e) {
      return Optional.empty();
    }
  }
}
