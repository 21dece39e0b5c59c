package io.raftwood.server.redis;

import io.raftwood.bytes.Bytes;
import io.raftwood.server.redis.LocalCommand.Within;
import io.raftwood.server.redis.resp.Reply;
import io.raftwood.server.redis.resp.ReplyWriter;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * {@code SUBSCRIBE PSUBSCRIBE UNSUBSCRIBE PUNSUBSCRIBE}, for the channels of Sentinel. Others are
 * refused: whoever listened there would wait for ever.
 */
final class SubscribeCommands {
  /** What clients listen to. They are few, so a stranger cannot fill the memory with them. */
  private static final Pattern OF_SENTINEL =
      Pattern.compile(
          "\\*|switch-master|fix-slave-config|failover-end(-for-timeout)?|([-+]|\\[-\\+])"
              + "(switch-master|[so]down|sentinel|(slave|replica)(-reconf-done)?"
              + "|elected-leader|reset-master|convert-to-slave|role-change)");

  /** Each name has a reply of its own, which is longer than the name. */
  private static final int NAMES_MAX = 64;

  private static final Set<String> FOR_LISTENERS =
      Set.of("subscribe", "psubscribe", "unsubscribe", "punsubscribe", "ping");

  private final NodeView view;
  private final String subscribe;
  private final String unsubscribe;
  private final Function<Subscriptions, Set<String>> kind;

  private SubscribeCommands(
      NodeView view, String prefix, Function<Subscriptions, Set<String>> kind) {
    this.view = view;
    this.subscribe = prefix + "subscribe";
    this.unsubscribe = prefix + "unsubscribe";
    this.kind = kind;
  }

  /** The commands; for everybody, as {@code SENTINEL} is. */
  static List<LocalCommand> all(NodeView view) {
    return Stream.of(
            new SubscribeCommands(view, "", Subscriptions::channels),
            new SubscribeCommands(view, "p", Subscriptions::patterns))
        .flatMap(
            pair ->
                Stream.of(
                    LocalCommand.open(pair.subscribe, -2, pair::add),
                    LocalCommand.open(pair.unsubscribe, -1, pair::remove)))
        .map(command -> command.within(Within.REFUSED))
        .toList();
  }

  /** Throws if the client could not tell the reply to {@code call} from a message. */
  static void requireAllowed(Session session, ParsedRequest call) {
    if (!session.onlyListens() || call.refusal().isPresent()) {
      return;
    }
    boolean ends = call.isAtOnce() && call.own().orElseThrow().open();
    if (!ends && !FOR_LISTENERS.contains(call.name())) {
      throw LocalCommand.refused(
          "Can't execute '"
              + call.name()
              + "': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in"
              + " this context");
    }
  }

  private Reply add(Session session, List<Bytes> words) {
    List<String> names = names(words).stream().map(SubscribeCommands::ofSentinel).toList();
    Subscriptions all = session.subscriptions();
    all.hear(view.heard().get());
    return out -> {
      for (String name : names) {
        kind.apply(all).add(name);
        confirm(subscribe, named -> named.bulk(name), session, out);
      }
    };
  }

  private Reply remove(Session session, List<Bytes> words) {
    Set<String> own = kind.apply(session.subscriptions());
    List<Bytes> names = words.size() > 1 ? names(words) : own.stream().map(Bytes::utf8).toList();
    return out -> {
      if (names.isEmpty()) {
        confirm(unsubscribe, ReplyWriter::nil, session, out);
      }
      for (Bytes name : names) {
        own.remove(UnknownCommand.shown(name));
        confirm(unsubscribe, named -> named.bulk(name), session, out);
      }
    };
  }

  private static List<Bytes> names(List<Bytes> words) {
    if (words.size() - 1 > NAMES_MAX) {
      throw LocalCommand.refused("a call takes " + NAMES_MAX + " channels at most");
    }
    return words.subList(1, words.size());
  }

  private static String ofSentinel(Bytes word) {
    String name = UnknownCommand.shown(word);
    if (!OF_SENTINEL.matcher(name).matches()) {
      throw LocalCommand.refused(
          "nothing is published on '" + name + "': there are only the channels of Sentinel");
    }
    return name;
  }

  private static void confirm(String command, Reply name, Session session, ReplyWriter out) {
    out.push(3);
    out.bulk(command);
    name.writeTo(out);
    out.number(session.subscriptions().count());
  }
}
