package io.raftwood.server.redis.command;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.RedisNumbers;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.server.redis.resp.RespReply;
import io.raftwood.server.redis.session.LocalCommand;
import io.raftwood.server.redis.session.Session;
import io.raftwood.server.redis.session.UnknownCommand;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * {@code CLIENT KILL}, by address or by filters.
 *
 * @param sessions all connections of this node
 * @param close closes one of them, from any thread
 */
record ClientKill(Supplier<Collection<Session>> sessions, Consumer<Session> close)
    implements LocalCommand.DirectBody {
  @Override
  public RespReply run(Session caller, List<Bytes> arguments) {
    if (arguments.size() == 3) {
      if (kill(caller, List.of(filter("addr", arguments.get(2), caller))) == 0) {
        throw LocalCommand.refused("No such client");
      }
      return out -> out.reply(RedisReply.OK);
    }
    // Of a filter that is given twice the last counts.
    Map<String, Predicate<Session>> filters = new HashMap<>();
    filters.put("skipme", other -> other.id() != caller.id());
    for (int at = 2; at < arguments.size(); at += 2) {
      if (at + 1 == arguments.size()) {
        throw LocalCommand.refused("syntax error");
      }
      String name = Arguments.lower(arguments.get(at));
      filters.put(name, filter(name, arguments.get(at + 1), caller));
    }
    int killed = kill(caller, filters.values());
    return out -> out.number(killed);
  }

  private int kill(Session caller, Collection<Predicate<Session>> filters) {
    List<Session> found =
        sessions.get().stream()
            .filter(each -> filters.stream().allMatch(filter -> filter.test(each)))
            .toList();
    for (Session each : found) {
      if (each.id() == caller.id()) {
        // The caller gets its reply before its connection closes.
        caller.end();
      } else if (!caller.isScratch()) {
        close.accept(each);
      }
    }
    return found.size();
  }

  private static Predicate<Session> filter(String name, Bytes value, Session caller) {
    // A value that this truncates or alters matches no address or user name either way.
    String text = UnknownCommand.shown(value);
    return switch (name) {
      case "addr" -> each -> Session.text(each.client()).equals(text);
      case "laddr" -> each -> Session.text(each.node().address()).equals(text);
      case "user" -> each -> each.userName().equals(text);
      case "id" -> ofId(RedisNumbers.whole(value).orElse(0));
      case "maxage" -> ofAge(value);
      case "type" -> ofType(value);
      case "skipme" -> skipping(Arguments.lower(value), caller);
      default -> throw LocalCommand.refused("syntax error");
    };
  }

  private static Predicate<Session> ofId(long id) {
    if (id < 1) {
      throw LocalCommand.refused("client-id should be greater than 0");
    }
    return each -> each.id() == id;
  }

  private static Predicate<Session> ofAge(Bytes value) {
    long seconds =
        RedisNumbers.whole(value)
            .orElseThrow(() -> LocalCommand.refused("maxage is not an integer or out of range"));
    if (seconds < 1) {
      throw LocalCommand.refused("maxage should be greater than 0");
    }
    return each -> each.info().ageSeconds() >= seconds;
  }

  static Predicate<Session> ofType(Bytes type) {
    return switch (Arguments.lower(type)) {
      case "normal" -> each -> !each.listens();
      case "pubsub" -> Session::listens;
      case "master", "replica", "slave" -> each -> false;
      default ->
          throw LocalCommand.refused("Unknown client type '" + UnknownCommand.shown(type) + "'");
    };
  }

  private static Predicate<Session> skipping(String value, Session caller) {
    return switch (value) {
      case "yes" -> each -> each.id() != caller.id();
      case "no" -> each -> true;
      default -> throw LocalCommand.refused("syntax error");
    };
  }
}
