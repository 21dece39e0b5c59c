package io.raftwood.redis.codec;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.kv.redis.ChannelSet;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.Invocation.Mode;
import io.raftwood.redis.Invocation.Route;
import io.raftwood.slot.SlotRange;
import java.util.ArrayList;
import java.util.List;

/**
 * The payload of a generic command, the same as a command and as a query; see {@code
 * docs/internals/formats}. Pure functions.
 */
public final class InvocationCodec {
  private static final int TAG = 128;
  private static final int MODE_OFFSET = 2;

  /** A bit beside the database. */
  private static final int JSON = 0x80;

  private static final Mode[] MODES = Mode.values();

  private InvocationCodec() {}

  /** Whether {@code payload} has the tag of an invocation. */
  public static boolean isInvocation(Bytes payload) {
    return RedisFields.tagOf(payload) == TAG;
  }

  /** Whether {@code payload}, which has that tag, is in {@code mode}. */
  public static boolean isInMode(Bytes payload, Mode mode) {
    return payload.length() > MODE_OFFSET && payload.at(MODE_OFFSET) == mode.ordinal();
  }

  public static Bytes encode(Invocation invocation) {
    List<Bytes> arguments = invocation.arguments();
    ByteWriter writer =
        RedisFields.start(TAG, (int) RedisFields.bytes(arguments))
            .u8(invocation.mode().ordinal())
            .u8(invocation.database() | (invocation.json() ? JSON : 0))
            .u16(invocation.slots().from())
            .u16(invocation.slots().to())
            .u64(invocation.seed())
            .varint(arguments.size());
    arguments.forEach(writer::sized);
    boolean confined = !invocation.allowed().isAll() || !invocation.channels().isAll();
    if (!invocation.route().equals(Route.FIRST_SLOT) || invocation.flushable() != 0 || confined) {
      writer.u16(invocation.route().byName()).u16(invocation.route().byTag());
    }
    if (invocation.flushable() != 0 || confined) {
      writer.u16(invocation.flushable());
    }
    if (confined) {
      writer.u16(invocation.allowed().bits());
    }
    if (!invocation.channels().isAll()) {
      writer.raw(ChannelSet.LAYOUT.encode(invocation.channels()));
    }
    return writer.toBytes();
  }

  /**
   * Decodes an invocation.
   *
   * @throws MalformedBytesException when {@code payload} is malformed; nothing else is thrown
   */
  public static Invocation decode(Bytes payload) {
    return decode(payload, Integer.MAX_VALUE);
  }

  /** Like {@link #decode(Bytes)}, but reads only the first two arguments: the command's name. */
  public static Invocation decodeName(Bytes payload) {
    return decode(payload, 2);
  }

  private static Invocation decode(Bytes payload, int maxArguments) {
    ByteReader reader = new ByteReader(payload);
    if (RedisFields.readTag(reader) != TAG) {
      throw new MalformedBytesException("not an invocation");
    }
    try {
      Mode mode = RedisFields.readOne(reader, MODES);
      int database = reader.u8();
      SlotRange slots = new SlotRange(reader.u16(), reader.u16());
      long seed = reader.u64();
      int count = reader.count(reader.remaining());
      List<Bytes> arguments = new ArrayList<>(Math.min(count, maxArguments));
      while (arguments.size() < Math.min(count, maxArguments)) {
        arguments.add(reader.sized());
      }
      Route route = Route.FIRST_SLOT;
      int flushable = 0;
      DatabaseSet allowed = DatabaseSet.ALL;
      ChannelSet channels = ChannelSet.ALL;
      if (count <= maxArguments && reader.remaining() > 0) {
        route = new Route(reader.u16(), reader.u16());
        flushable = reader.remaining() > 0 ? reader.u16() : 0;
        allowed = reader.remaining() > 0 ? DatabaseSet.LAYOUT.read(reader) : allowed;
        channels = reader.remaining() > 0 ? ChannelSet.LAYOUT.read(reader) : channels;
        reader.expectEnd();
      }
      return new Invocation(
          arguments,
          database & ~JSON,
          slots,
          seed,
          mode,
          route,
          flushable,
          allowed,
          channels,
          database >= JSON);
    } catch (IllegalArgumentException e) {
      throw new MalformedBytesException("an invocation: " + e.getMessage());
    }
  }
}
