package io.raftwood.bench.wire;

import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Sets and reads znodes below the root. A read is from the asked server's own state; if the load's
 * consistency is {@code linearizable}, a {@code sync} goes before it.
 */
final class ZooKeeperRequests implements Requests {
  /** The number that a {@code sync} has: its reply ends no operation. */
  static final int SYNC = 1;

  private static final int OPERATION = 2;
  private static final int FRAME_MAX = 256;
  private static final int SESSION_MILLIS = 40_000;
  private static final int PASSWORD_BYTES = 16;
  private static final int CREATE = 1;
  private static final int GET_DATA = 4;
  private static final int SET_DATA = 5;
  private static final int SYNC_PATH = 9;
  private static final int ALL_RIGHTS = 31;
  private static final int ANY_VERSION = -1;

  private final byte[] path = Ascii.bytes("/bench:" + "0".repeat(KeyDigits.COUNT));
  private final int valueBytes;
  private final RandomPayloads noise;
  private final boolean synced;

  ZooKeeperRequests(RequestShape shape) {
    valueBytes = shape.valueBytes();
    noise = new RandomPayloads(shape);
    synced = shape.consistency().equals(Optional.of("linearizable"));
  }

  @Override
  public int requestBytesMax(LoadOperation operation) {
    return 2 * FRAME_MAX + valueBytes;
  }

  /** Asks for a new session. */
  @Override
  public void greet(ByteBuffer target) {
    int frame = begin(target);
    target.putInt(0).putLong(0).putInt(SESSION_MILLIS).putLong(0);
    target.putInt(PASSWORD_BYTES).put(new byte[PASSWORD_BYTES]);
    target.put((byte) 0);
    end(target, frame);
  }

  @Override
  public void render(ByteBuffer target, LoadOperation operation, long key, int variant) {
    KeyDigits.write(key, path, path.length - KeyDigits.COUNT);
    switch (operation) {
      case PUT:
        int set = begin(target);
        header(target, OPERATION, SET_DATA);
        value(target, variant);
        target.putInt(ANY_VERSION);
        end(target, set);
        break;
      case GET:
        get(target);
        break;
      default:
        throw new IllegalArgumentException("no " + operation + " for ZooKeeper");
    }
  }

  private void get(ByteBuffer target) {
    if (synced) {
      int sync = begin(target);
      header(target, SYNC, SYNC_PATH);
      end(target, sync);
    }
    int get = begin(target);
    header(target, OPERATION, GET_DATA);
    target.put((byte) 0);
    end(target, get);
  }

  @Override
  public void renderFirst(ByteBuffer target, LoadOperation operation, long key, int variant) {
    KeyDigits.write(key, path, path.length - KeyDigits.COUNT);
    int create = begin(target);
    header(target, OPERATION, CREATE);
    value(target, variant);
    target.putInt(1).putInt(ALL_RIGHTS);
    text(target, "world");
    text(target, "anyone");
    target.putInt(0);
    end(target, create);
  }

  private void header(ByteBuffer target, int number, int type) {
    target.putInt(number).putInt(type).putInt(path.length).put(path);
  }

  private void value(ByteBuffer target, int variant) {
    target.putInt(valueBytes);
    noise.put(target, variant);
  }

  private static void text(ByteBuffer target, String ascii) {
    target.putInt(ascii.length()).put(Ascii.bytes(ascii));
  }

  /** Reserves space for the frame's length. */
  private static int begin(ByteBuffer target) {
    int frame = target.position();
    target.putInt(0);
    return frame;
  }

  private static void end(ByteBuffer target, int frame) {
    target.putInt(frame, target.position() - frame - Integer.BYTES);
  }
}
