package io.raftwood.it;

import io.raftwood.bench.client.RespClient;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A request of HTTP, or a pipeline for Redis, as bytes. Replies are not kept, so that many long
 * ones can be under way. Texts have one character for each byte. Thread-safe.
 *
 * @param commands how many Redis is to reply to; 0 = HTTP
 * @param setup what must have been done before
 */
public record Probe(List<byte[]> request, int commands, List<Probe> setup) {
  /** The outcome of what has succeeded in all its parts. */
  public static final String OK = "succeeded";

  private static final int TIMEOUT_MILLIS = 300_000;
  private static final int PIECE_BYTES = 64 << 10;

  /** How a line of a batch, or a call on a tree, fails within a 200. */
  private static final List<String> FAILURES = List.of("\"error\":\"", "\"status\":\"fail\"");

  private static final int FAILURE_BYTES = 128;
  private static final Pattern LENGTH = Pattern.compile("content-length: (\\d+)");

  /** A request of HTTP with {@code headers} beside the usual four. */
  public static Probe http(String target, String body, String... headers) {
    StringBuilder head = new StringBuilder("POST " + target + " HTTP/1.1\r\nHost: 127.0.0.1\r\n");
    head.append("Content-Type: application/x-www-form-urlencoded\r\nConnection: close\r\n");
    head.append("Content-Length: ").append(body.length()).append("\r\n");
    List.of(headers).forEach(header -> head.append(header).append("\r\n"));
    return new Probe(List.of(bytes(head + "\r\n" + body)), 0, List.of());
  }

  /** A command of Redis. */
  public static Probe redis(String... arguments) {
    return pipeline(1, RespClient.request(arguments));
  }

  /** So many commands of Redis. */
  public static Probe pipeline(int commands, String text) {
    return inParts(commands, List.of(text));
  }

  /** So many commands of Redis; equal {@code parts} are kept once. */
  public static Probe inParts(int commands, List<String> parts) {
    Map<String, byte[]> encoded = new HashMap<>();
    return new Probe(
        parts.stream().map(part -> encoded.computeIfAbsent(part, Probe::bytes)).toList(),
        commands,
        List.of());
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }

  /** This probe, once {@code before} have succeeded. */
  public Probe after(Probe... before) {
    return new Probe(request, commands, List.of(before));
  }

  /**
   * Sends it on a new connection, by a thread of {@code senders}: replies may come before its end.
   *
   * @return {@link #OK}, or the first failure in the reply
   */
  public String ask(int httpPort, int redisPort, Executor senders) throws IOException {
    int port = commands == 0 ? httpPort : redisPort;
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout(TIMEOUT_MILLIS);
      senders.execute(() -> send(socket));
      InputStream in = new UnlockedInput(socket.getInputStream());
      return commands == 0 ? httpOutcome(in) : redisOutcome(in);
    }
  }

  private void send(Socket socket) {
    try {
      for (byte[] part : request) {
        socket.getOutputStream().write(part);
      }
    } catch (IOException e) {
      // A node may refuse before the end; the reply, or that there is none, tells.
    }
  }

  private String redisOutcome(InputStream in) throws IOException {
    String outcome = OK;
    long left = commands;
    while (left-- > 0) {
      switch (next(in)) {
        case '*' -> left += Math.max(0, number(in));
        case ':' -> number(in);
        case '$' -> {
          long length = number(in);
          in.skipNBytes(length < 0 ? 0 : length + 2);
        }
        case '-' -> {
          String error = line(in);
          outcome = outcome.equals(OK) ? error : outcome;
        }
        default -> line(in);
      }
    }
    return outcome;
  }

  /** The rest of a line, without making a string of it: a reply can have millions. */
  private static long number(InputStream in) throws IOException {
    long sign = 1;
    long number = 0;
    for (int next = next(in); next != '\n'; next = next(in)) {
      if (next == '-') {
        sign = -1;
      } else if (next != '\r') {
        number = 10 * number + Objects.checkIndex(next - '0', 10);
      }
    }
    return sign * number;
  }

  private static String httpOutcome(InputStream in) throws IOException {
    String status = line(in).split(" ", -1)[1];
    String error = "";
    long length = 0;
    for (String line = line(in); !line.isEmpty(); line = line(in)) {
      Matcher announced = LENGTH.matcher(line.toLowerCase(Locale.ROOT));
      length = announced.matches() ? Long.parseLong(announced.group(1)) : length;
      error = line.startsWith("Error:") ? line.substring("Error:".length()) : error;
    }
    String failure = failureIn(in, length);
    return status.equals("200") && (error + failure).isEmpty() ? OK : status + error + failure;
  }

  /** Reads a body; the beginning of the first failure that it tells, or nothing. */
  private static String failureIn(InputStream in, long length) throws IOException {
    String failure = "";
    String overlap = "";
    for (long left = length; left > 0; left -= PIECE_BYTES) {
      int wanted = (int) Math.min(left, PIECE_BYTES);
      byte[] piece = in.readNBytes(wanted);
      if (piece.length < wanted) {
        throw new EOFException("closed within the body");
      }
      String text = overlap + new String(piece, StandardCharsets.ISO_8859_1);
      int end = left > PIECE_BYTES ? text.length() - FAILURE_BYTES : text.length();
      failure = failure.isEmpty() ? failureIn(text, end) : failure;
      overlap = text.substring(end);
    }
    return failure;
  }

  private static String failureIn(String text, int end) {
    return FAILURES.stream()
        .map(text::indexOf)
        .filter(at -> at >= 0 && at < end)
        .map(at -> text.substring(at, Math.min(text.length(), at + FAILURE_BYTES)))
        .map(found -> " " + found.split("}", -1)[0])
        .findFirst()
        .orElse("");
  }

  private static String line(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = next(in); next != '\n'; next = next(in)) {
      line.append((char) next);
    }
    return line.toString().strip();
  }

  private static int next(InputStream in) throws IOException {
    int next = in.read();
    if (next < 0) {
      throw new EOFException("closed without a whole reply");
    }
    return next;
  }

  /** A lock for each byte would cost the test more CPU than a reply costs the node. */
  private static final class UnlockedInput extends BufferedInputStream {
    UnlockedInput(InputStream in) {
      super(in, PIECE_BYTES);
    }

    @Override
    @SuppressWarnings("UnsynchronizedOverridesSynchronized") // One thread reads.
    public int read() throws IOException {
      return pos < count ? buf[pos++] & 0xff : super.read();
    }
  }
}
