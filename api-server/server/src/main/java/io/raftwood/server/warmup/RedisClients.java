package io.raftwood.server.warmup;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Pairs of a worker and a producer that repeat the commands of {@code rounds.txt}: the Redis load
 * of the warm-up, and of the training for the class data. For one thread.
 */
public final class RedisClients {
  private static final int TAGS = 8;
  private static final int KEYS = 40;
  private static final int VALUE_BYTES_MAX = 300;
  private static final Pattern STREAM_ID = Pattern.compile("\\d+-\\d+");

  private final String script = resource("queue.lua");
  private final List<String> rounds =
      resource("rounds.txt")
          .lines()
          .filter(line -> !line.isEmpty() && !line.startsWith("//"))
          .toList();
  private final List<Client> clients = new ArrayList<>();
  private final SplittableRandom random = new SplittableRandom(1);
  private final Consumer<String> errors;
  private String tag = "";
  private String scriptHash = "";
  private int done;

  /**
   * Uses an even number of connected {@code sockets}, which their owner closes.
   *
   * @param errors is told of each error reply
   */
  public RedisClients(List<Socket> sockets, Consumer<String> errors) throws IOException {
    this.errors = errors;
    for (Socket socket : sockets) {
      clients.add(new Client(socket));
    }
  }

  /** How often all rounds have been sent. */
  public int passes() {
    return done / rounds.size();
  }

  /**
   * Sends the next commands on each connection, and waits for the replies.
   *
   * @return the number of replies
   * @throws IOException when a command got no reply
   */
  public int round() throws IOException {
    if (done % rounds.size() == 0) {
      beginPass();
    }
    String[] roles = rounds.get(done++ % rounds.size()).split(" \\| ", -1);
    // The workers first, so that most of them have to wait.
    for (int role = 0; role < roles.length; role++) {
      for (int i = role; i < clients.size(); i += roles.length) {
        clients.get(i).send(roles[role]);
      }
    }
    int replies = 0;
    for (Client client : clients) {
      replies += client.awaited;
      client.receive();
    }
    return replies;
  }

  /** Varies what applications differ in: protocol, database, and by the hash tag the group. */
  private void beginPass() throws IOException {
    int variant = passes() % TAGS;
    tag = "{" + variant + "-scratch}";
    for (Client client : clients) {
      client.send("HELLO " + (variant % 3 == 2 ? 3 : 2) + "; SELECT " + variant % 2);
      client.receive();
    }
    if (!clients.isEmpty()) {
      clients.get(0).send("SCRIPT LOAD $script");
      scriptHash = clients.get(0).receive();
    }
  }

  private static String resource(String name) {
    try (InputStream in = RedisClients.class.getResourceAsStream(name)) {
      return new String(in.readAllBytes(), StandardCharsets.US_ASCII);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** One connection. No value has a line break, so replies are read by lines. */
  private final class Client {
    private final OutputStream out;
    private final BufferedReader in;
    private String streamId = "0-1";
    private int awaited;

    Client(Socket socket) throws IOException {
      out = socket.getOutputStream();
      in =
          new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
    }

    void send(String pipeline) throws IOException {
      String number = Integer.toString(random.nextInt(KEYS));
      StringBuilder request = new StringBuilder();
      for (String command : pipeline.replace("@", tag).replace("#", number).split(";", -1)) {
        String[] words = command.strip().split(" ", -1);
        request.append('*').append(words.length).append("\r\n");
        for (String word : words) {
          String argument = argument(word);
          request
              .append('$')
              .append(argument.length())
              .append("\r\n")
              .append(argument)
              .append("\r\n");
        }
        awaited++;
      }
      out.write(request.toString().getBytes(StandardCharsets.ISO_8859_1));
    }

    private String argument(String word) {
      return switch (word) {
        case "$value" -> "v".repeat(1 + random.nextInt(VALUE_BYTES_MAX));
        case "$unique" -> Long.toString(random.nextLong(1L << 41));
        case "$script" -> script;
        case "$hash" -> scriptHash;
        case "$id" -> streamId;
        default -> word;
      };
    }

    /** Reads the replies to all that was sent, and returns their last string. */
    String receive() throws IOException {
      String last = "";
      for (; awaited > 0; awaited--) {
        String line = line();
        char type = line.charAt(0);
        if (type == '-' && !line.startsWith("-BUSYGROUP")) {
          errors.accept(line);
        } else if ("*~%".indexOf(type) >= 0) {
          awaited += Math.max(0, Integer.parseInt(line.substring(1))) * (type == '%' ? 2 : 1);
        } else if (type == '$' && !line.equals("$-1")) {
          last = line();
          streamId = STREAM_ID.matcher(last).matches() ? last : streamId;
        }
      }
      return last;
    }

    private String line() throws IOException {
      String line = in.readLine();
      if (line == null) {
        throw new EOFException("a connection was closed");
      }
      return line;
    }
  }
}
