package io.raftwood.server.redis.resp;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.RedisReply;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The incremental parser of requests. A request that is refused memory is read to its end and
 * dropped, so that the connection stays usable. For one thread.
 */
public final class RequestReader {
  /** The maximum number of arguments; Redis' own limit. */
  static final int ARGUMENTS_MAX = 1 << 20;

  /** The maximum size of an inline command. */
  static final int LINE_BYTES_MAX = 64 << 10;

  /** The largest argument that can at least be skipped; Redis' own limit. */
  private static final long ARGUMENT_BYTES_MAX = 512L << 20;

  /** The heap overhead of an argument. */
  private static final int ARGUMENT_OVERHEAD = 48;

  /** Requests up to this size are not counted against the budget. */
  private static final int FREE_BYTES = 16 << 10;

  private static final int NAME_BYTES_MAX = 32;

  private static final byte[] NO_ARGUMENT = {};

  /** The part of a request that is expected next. */
  private enum Part {
    BEGINNING,
    COUNT,
    PREFIX,
    LENGTH,
    ARGUMENT,
    ARGUMENT_END,
    LINE_FEED,
    LINE
  }

  private final RequestMemory memory;
  private final NumberLine count = new NumberLine("multibulk length");
  private final NumberLine length = new NumberLine("bulk length");
  private Part part = Part.BEGINNING;
  private List<Bytes> arguments = new ArrayList<>();
  private long missing;
  private byte[] argument = NO_ARGUMENT;

  /** The bytes of the argument, or inline command, read so far. */
  private int filled;

  /** Bytes of a dropped argument that are still to come. */
  private long skipped;

  private long bytes;

  /** The arguments' heap footprint beyond {@link #bytes}; not counted as their length. */
  private long padding;

  private long granted;
  private Optional<RedisReply.Error> refusal = Optional.empty();

  public RequestReader(RequestMemory memory) {
    this.memory = memory;
  }

  /**
   * Reads up to the end of a request; empty when {@code in} is used up before.
   *
   * @throws ProtocolException when the start of the next request cannot be found
   */
  public Optional<Request> next(ByteBuffer in) throws ProtocolException {
    while (in.hasRemaining()) {
      boolean complete =
          switch (part) {
            case BEGINNING -> begin(in);
            case COUNT -> count(in);
            case PREFIX -> prefix(in);
            case LENGTH -> length(in);
            case ARGUMENT -> argument(in);
            case ARGUMENT_END -> carriageReturn(in.get());
            case LINE_FEED -> lineFeed(in.get());
            case LINE -> line(in.get());
          };
      if (complete) {
        return Optional.of(finish());
      }
    }
    return Optional.empty();
  }

  public boolean isBetweenRequests() {
    return part == Part.BEGINNING;
  }

  /** The memory granted to the incomplete request. */
  public long granted() {
    return granted;
  }

  private boolean begin(ByteBuffer in) {
    if (in.get(in.position()) == '*') {
      in.get();
      count.clear();
      part = Part.COUNT;
    } else {
      filled = 0;
      part = Part.LINE;
    }
    return false;
  }

  private boolean count(ByteBuffer in) throws ProtocolException {
    if (!count.take(in)) {
      return false;
    }
    missing = count.number();
    if (missing > ARGUMENTS_MAX) {
      throw new ProtocolException("invalid multibulk length");
    }
    // Redis ignores a request without arguments.
    part = missing > 0 ? Part.PREFIX : Part.BEGINNING;
    return false;
  }

  private boolean prefix(ByteBuffer in) throws ProtocolException {
    byte next = in.get();
    if (next != '$') {
      char shown = next > ' ' && next < 127 ? (char) next : '?';
      throw new ProtocolException("expected '$', got '" + shown + "'");
    }
    length.clear();
    part = Part.LENGTH;
    return length(in);
  }

  private boolean length(ByteBuffer in) throws ProtocolException {
    if (!length.take(in)) {
      return false;
    }
    long announced = length.number();
    if (announced < 0 || announced > ARGUMENT_BYTES_MAX) {
      throw new ProtocolException("invalid bulk length");
    }
    padding += memory.footprint(announced) - announced;
    admit(announced + ARGUMENT_OVERHEAD);
    filled = 0;
    if (refusal.isPresent()) {
      skipped = announced;
    } else {
      argument = new byte[(int) announced];
    }
    part = Part.ARGUMENT;
    return argument(in);
  }

  private void admit(long more) {
    bytes += more;
    if (refusal.isPresent() || bytes <= FREE_BYTES || bytes + padding <= granted) {
      return;
    }
    refusal = memory.take(bytes + padding - granted, bytes);
    if (refusal.isPresent()) {
      // Release at once, or concurrent requests could all be refused for each other's memory.
      memory.release(granted);
      granted = 0;
      arguments =
          arguments.stream().limit(1).filter(name -> name.length() <= NAME_BYTES_MAX).toList();
    } else {
      granted = bytes + padding;
    }
  }

  /** Also consumes the argument's line end if that has arrived, as it nearly always has. */
  private boolean argument(ByteBuffer in) throws ProtocolException {
    if (refusal.isPresent()) {
      int some = (int) Math.min(skipped, in.remaining());
      in.position(in.position() + some);
      skipped -= some;
      part = skipped == 0 ? Part.ARGUMENT_END : Part.ARGUMENT;
      return false;
    }
    int some = Math.min(argument.length - filled, in.remaining());
    in.get(argument, filled, some);
    filled += some;
    part = filled == argument.length ? Part.ARGUMENT_END : Part.ARGUMENT;
    return in.remaining() >= 2 && (carriageReturn(in.get()) || lineFeed(in.get()));
  }

  private boolean carriageReturn(byte next) throws ProtocolException {
    requireLineEnd(next == '\r');
    part = Part.LINE_FEED;
    return false;
  }

  private boolean lineFeed(byte next) throws ProtocolException {
    requireLineEnd(next == '\n');
    if (refusal.isEmpty()) {
      arguments.add(Bytes.wrap(argument));
    }
    argument = NO_ARGUMENT;
    missing--;
    part = Part.PREFIX;
    return missing == 0;
  }

  private static void requireLineEnd(boolean right) throws ProtocolException {
    if (!right) {
      throw new ProtocolException("expected the end of a line behind a bulk string");
    }
  }

  private boolean line(byte next) throws ProtocolException {
    if (next != '\n') {
      if (filled == LINE_BYTES_MAX) {
        throw new ProtocolException("too big inline request");
      }
      if (filled == FREE_BYTES) {
        admitLine();
      }
      if (filled == argument.length) {
        argument = Arrays.copyOf(argument, Math.max(64, 2 * filled));
      }
      argument[filled++] = next;
      return false;
    }
    List<Bytes> typed = InlineArguments.split(argument, filled);
    arguments = typed;
    typed.forEach(each -> admit(each.length() + ARGUMENT_OVERHEAD));
    argument = NO_ARGUMENT;
    part = Part.BEGINNING;
    return !typed.isEmpty();
  }

  /** Reserves the maximum: an inline command's size is unknown, and it cannot be skipped. */
  private void admitLine() throws ProtocolException {
    if (memory.take(LINE_BYTES_MAX, LINE_BYTES_MAX).isPresent()) {
      throw new ProtocolException("too big inline request");
    }
    granted = LINE_BYTES_MAX;
  }

  private Request finish() {
    Request complete =
        refusal.isPresent() && !arguments.isEmpty()
            ? new Request(List.of(), refusal, bytes, granted, arguments.get(0))
            : new Request(arguments, refusal, bytes, granted);
    part = Part.BEGINNING;
    arguments = new ArrayList<>();
    bytes = 0;
    padding = 0;
    granted = 0;
    refusal = Optional.empty();
    return complete;
  }
}
