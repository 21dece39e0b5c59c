package io.raftwood.bench.wire;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** The requests of a {@link RedisLoad}: encoded once, and filled in with keys and values. */
final class RedisLoadRequests implements Requests {
  private final byte[] request;
  private final List<Integer> keysAt = new ArrayList<>();
  private final List<Integer> valuesAt = new ArrayList<>();
  private final int keys;
  private final RandomPayloads noise;

  /** If it {@code waits}, one {@code WAIT 1} follows a request that writes. */
  RedisLoadRequests(RedisLoad load, RequestShape shape, boolean waits) {
    keys = shape.keys();
    noise = new RandomPayloads(shape);
    StringBuilder text = new StringBuilder();
    load.commands().forEach(command -> encode(command, shape.valueBytes(), text));
    if (waits && load.writes()) {
      encode("WAIT 1 5000", 0, text);
    }
    for (int at = text.indexOf("#"); at >= 0; at = text.indexOf("#", at + KeyDigits.COUNT)) {
      keysAt.add(at);
    }
    request = Ascii.bytes(text.toString());
  }

  private void encode(String command, int valueBytes, StringBuilder text) {
    String[] arguments = command.replace("#", "#".repeat(KeyDigits.COUNT)).split(" ", -1);
    text.append('*').append(arguments.length).append("\r\n");
    for (String argument : arguments) {
      String sent = argument.equals("?") ? argument.repeat(valueBytes) : argument;
      text.append('$').append(sent.length()).append("\r\n");
      if (argument.equals("?")) {
        valuesAt.add(text.length());
      }
      text.append(sent).append("\r\n");
    }
  }

  @Override
  public int requestBytesMax(LoadOperation operation) {
    return request.length;
  }

  /** The last key is {@code key}, so that a preload reaches all; the others are random. */
  @Override
  public void render(ByteBuffer target, LoadOperation operation, long key, int variant) {
    SplittableRandom random = new SplittableRandom(variant);
    for (int i = 0; i < keysAt.size(); i++) {
      KeyDigits.write(i == keysAt.size() - 1 ? key : random.nextInt(keys), request, keysAt.get(i));
    }
    valuesAt.forEach(at -> noise.put(ByteBuffer.wrap(request).position(at), random.nextInt()));
    target.put(request);
  }
}
