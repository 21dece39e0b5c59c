package io.raftwood.bench.load;

import io.raftwood.bench.client.RespClient;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * A producer or a worker of a {@link JobLoad}. Like job libraries, it sends no {@code WAIT}. For
 * one thread at a time.
 */
final class JobClient {
  private final JobLoad queue;
  private final RespClient redis;
  private final String name;
  private String scriptHash = "";

  JobClient(JobLoad queue, RespClient redis, String name) {
    this.queue = queue;
    this.redis = redis;
    this.name = name;
  }

  /** Selects the database, and creates what the queue needs. */
  void prepare() throws IOException {
    ask("SELECT 9");
    if (queue == JobLoad.STREAM) {
      ask("XGROUP CREATE events workers $ MKSTREAM");
    } else if (queue == JobLoad.SCRIPT) {
      try (InputStream in = JobClient.class.getResourceAsStream("jobs.lua")) {
        String script = new String(in.readAllBytes(), StandardCharsets.US_ASCII);
        scriptHash = strings(redis.ask("SCRIPT", "LOAD", script)).get(0);
      }
    }
  }

  /** Submits {@code job}, which has no white space. */
  void submit(String job) throws IOException {
    ask(
        switch (queue) {
          case LIST, LONE, BACKLOG, MOVE -> "LPUSH jobs " + job;
          case STREAM -> "XADD events MAXLEN ~ 100000 * job " + job;
          case SCRIPT -> script("add", job);
        });
  }

  /** Takes a job and reports it as done; empty if there was none. */
  Optional<String> work() throws IOException {
    List<String> taken =
        ask(
            switch (queue) {
              case LIST, LONE, BACKLOG -> "BRPOP urgent jobs 2";
              case MOVE -> "BLMOVE jobs running:" + name + " RIGHT LEFT 2";
              case STREAM ->
                  "XREADGROUP GROUP workers " + name + " COUNT 1 BLOCK 2000 STREAMS events >";
              case SCRIPT -> script("take", "-");
            });
    if (taken.isEmpty()) {
      if (queue == JobLoad.SCRIPT) {
        ask("BZPOPMIN mail:wake 2");
      }
      return Optional.empty();
    }
    String job = taken.getLast();
    switch (queue) {
      case MOVE -> ask("LREM running:" + name + " -1 " + job);
      case STREAM -> ask("XACK events workers " + taken.get(1));
      case SCRIPT -> ask(script("finish", taken.get(0)));
      default -> {}
    }
    return Optional.of(job);
  }

  private String script(String action, String argument) {
    return String.join(
        " ",
        "EVALSHA",
        scriptHash,
        "6 mail:settings mail:ready mail:running mail:done mail:log mail:wake",
        action,
        name,
        Long.toString(System.currentTimeMillis()),
        argument);
  }

  private List<String> ask(String command) throws IOException {
    return strings(redis.ask(command.split(" ", -1)));
  }

  /** The bulk strings in {@code reply}, at any depth. */
  private static List<String> strings(String reply) throws IOException {
    if (reply.startsWith("-") && !reply.startsWith("-BUSYGROUP")) {
      throw new IOException("a job's command got " + reply.strip());
    }
    List<String> strings = new ArrayList<>();
    for (Iterator<String> lines = reply.lines().iterator(); lines.hasNext(); ) {
      String line = lines.next();
      if (line.startsWith("$") && !line.equals("$-1")) {
        strings.add(lines.next());
      }
    }
    return strings;
  }
}
