package io.raftwood.server.redis.resp;

import io.raftwood.bytes.Bytes;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * The arguments of an inline command, separated by spaces. Within double quotes {@code \n \r \t \b
 * \a} and {@code \x41} stand for bytes, and a backslash escapes what follows; within single quotes
 * only {@code \'} does. For one thread.
 */
final class InlineArguments {
  private final byte[] line;
  private final int end;
  private int next;

  private InlineArguments(byte[] line, int end) {
    this.line = line;
    this.end = end;
  }

  /** The arguments among the first {@code end} bytes of {@code line}. */
  static List<Bytes> split(byte[] line, int end) throws ProtocolException {
    InlineArguments reader = new InlineArguments(line, end);
    List<Bytes> arguments = new ArrayList<>();
    while (reader.skipSpaces()) {
      arguments.add(reader.argument());
    }
    return arguments;
  }

  private boolean skipSpaces() {
    while (next < end && isSpace(line[next])) {
      next++;
    }
    return next < end;
  }

  private static boolean isSpace(byte one) {
    return one == ' ' || one >= '\t' && one <= '\r' || one == 0;
  }

  private Bytes argument() throws ProtocolException {
    ByteArrayOutputStream argument = new ByteArrayOutputStream();
    while (next < end && !isSpace(line[next])) {
      byte one = line[next++];
      if (one == '"' || one == '\'') {
        quoted(one, argument);
      } else {
        argument.write(one);
      }
    }
    return Bytes.wrap(argument.toByteArray());
  }

  private void quoted(byte quote, ByteArrayOutputStream argument) throws ProtocolException {
    while (next < end && line[next] != quote) {
      byte one = line[next++];
      boolean escapes = one == '\\' && next < end && (quote == '"' || line[next] == '\'');
      argument.write(escapes ? escaped(quote) : one);
    }
    next++;
    boolean closed = next <= end && (next == end || isSpace(line[next]));
    if (!closed) {
      throw new ProtocolException("unbalanced quotes in request");
    }
  }

  private int escaped(byte quote) {
    byte one = line[next++];
    if (quote == '\'') {
      return one;
    }
    return switch (one) {
      case 'n' -> '\n';
      case 'r' -> '\r';
      case 't' -> '\t';
      case 'b' -> '\b';
      case 'a' -> 7;
      case 'x' -> hexadecimal();
      default -> one;
    };
  }

  private int hexadecimal() {
    int high = next + 1 < end ? Character.digit(line[next], 16) : -1;
    int low = high < 0 ? -1 : Character.digit(line[next + 1], 16);
    if (low < 0) {
      return 'x';
    }
    next += 2;
    return high << 4 | low;
  }
}
