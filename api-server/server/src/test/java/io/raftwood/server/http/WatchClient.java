package io.raftwood.server.http;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Reads the lines of an answer without an end, as they come in chunks. */
final class WatchClient implements AutoCloseable {
  private static final int HEX = 16;

  private final RawClient client;
  private final InputStream in;
  private final Map<String, String> headers = new TreeMap<>();
  private byte[] chunk = new byte[0];
  private int at;

  /** Asks and reads the head. */
  WatchClient(TestServer server, String target, String... headers) throws IOException {
    client = server.connect();
    client.send(RawClient.head("GET", target, headers));
    in = new BufferedInputStream(client.socket().getInputStream());
    headLine();
    for (String line = headLine(); !line.isEmpty(); line = headLine()) {
      String[] sides = line.split(": ", 2);
      this.headers.put(sides[0].toLowerCase(Locale.ROOT), sides[1]);
    }
  }

  String header(String name) {
    return headers.getOrDefault(name.toLowerCase(Locale.ROOT), "");
  }

  /** The next line as JSON. */
  JSONObject next() throws IOException {
    return JSON.parseObject(line());
  }

  /** The next line; null at the end. */
  String line() throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    while (true) {
      int end = at;
      while (end < chunk.length && chunk[end] != '\n') {
        end++;
      }
      line.write(chunk, at, end - at);
      at = end + 1;
      if (end < chunk.length) {
        return line.toString(StandardCharsets.UTF_8);
      }
      if (!readChunk()) {
        return null;
      }
    }
  }

  private boolean readChunk() throws IOException {
    chunk = in.readNBytes(Integer.parseInt(headLine(), HEX));
    at = 0;
    headLine();
    return chunk.length > 0;
  }

  private String headLine() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new IOException("the connection has ended");
      }
      if (next != '\r') {
        line.append((char) next);
      }
    }
    return line.toString();
  }

  @Override
  public void close() throws IOException {
    client.close();
  }
}
