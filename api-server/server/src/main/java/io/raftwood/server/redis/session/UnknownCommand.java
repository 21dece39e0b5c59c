package io.raftwood.server.redis.session;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.RedisReply;
import java.util.List;

/** The error for an unknown command, in Redis' wording, which some clients parse. */
public final class UnknownCommand {
  private static final int SHOWN_MAX = 128;

  private UnknownCommand() {}

  static RedisReply.Error reply(List<Bytes> arguments) {
    StringBuilder message = new StringBuilder("unknown command '");
    message.append(shown(arguments.get(0))).append("', with args beginning with: ");
    int begun = message.length();
    for (Bytes argument : arguments.subList(1, arguments.size())) {
      if (message.length() - begun >= SHOWN_MAX) {
        break;
      }
      message.append('\'').append(shown(argument)).append("' ");
    }
    return RedisReply.Error.of(message.toString());
  }

  /** The beginning of {@code argument}, on one line. */
  public static String shown(Bytes argument) {
    return argument
        .slice(0, Math.min(argument.length(), SHOWN_MAX))
        .toUtf8()
        .replaceAll("\\p{Cntrl}", " ");
  }
}
