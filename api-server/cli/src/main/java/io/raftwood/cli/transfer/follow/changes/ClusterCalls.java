package io.raftwood.cli.transfer.follow.changes;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.client.ResponseBody;
import io.raftwood.cli.client.Target;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.client.transport.Retry;
import io.raftwood.redis.GlobPattern;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.syntax.RespCodec;
import io.raftwood.server.response.DatabasesResponse;
import io.raftwood.server.response.HashTagsResponse;
import io.raftwood.slot.SlotRule;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Redis commands to the cluster, over HTTP. Methods throw {@link CommandFailedException}, also for
 * an error reply. Not thread-safe.
 */
public record ClusterCalls(CommandSession session) {
  /** The token of a failure that may be due to a split which the cluster map does not show yet. */
  public static final String CROSS_SLOT = "CROSSSLOT";

  static final int REQUEST_BYTES_MAX = 32 << 20;

  private static final Set<String> TRANSIENT = Set.of("TRYAGAIN", "CLUSTERDOWN", "OOM");

  /** Whether a later attempt may succeed. The failed one may have taken effect. */
  public static boolean isTransient(CommandFailedException e) {
    return e.exitCode() == ExitCode.UNAVAILABLE || e.exitCode() == ExitCode.UNKNOWN;
  }

  /** Runs at most 1,000 commands as a pipeline. */
  public List<RedisReply> run(int database, List<List<Bytes>> commands) {
    try {
      Bytes body = RespCodec.encode(commands);
      if (body.length() > REQUEST_BYTES_MAX) {
        throw new CommandFailedException(ExitCode.FAILED, "it is larger than 32 MiB");
      }
      ApiRequest request =
          ApiRequest.post("/redis", Target.CLUSTER, Retry.AT_MOST_ONCE).with("db", database);
      byte[] response = session.send(request.withBody(body)).body().unsafeArray();
      List<RedisReply> replies =
          RespCodec.decode(new ByteArrayInputStream(response), commands.size());
      replies.forEach(ClusterCalls::check);
      return replies;
    } catch (IOException e) {
      throw new CommandFailedException(ExitCode.UNKNOWN, "the cluster's response is incomplete");
    }
  }

  RedisReply ask(int database, Object... arguments) {
    return run(database, List.of(RespCodec.command(arguments))).get(0);
  }

  private static void check(RedisReply reply) {
    if (reply instanceof RedisReply.Error error) {
      boolean passing =
          TRANSIENT.contains(error.code()) || error.message().startsWith("outcome unknown");
      throw new CommandFailedException(
          passing ? ExitCode.UNAVAILABLE : ExitCode.FAILED, error.code(), error.line());
    }
  }

  /** Gives the matching keys to {@code pages}; no page is empty. */
  public void scan(int database, GlobPattern pattern, Consumer<List<Bytes>> pages) {
    String cursor = "0";
    do {
      List<RedisReply> page =
          parts(ask(database, "scan", cursor, "match", pattern.text(), "count", 2000));
      cursor = bytes(page.get(0)).toUtf8();
      if (!parts(page.get(1)).isEmpty()) {
        pages.accept(parts(page.get(1)).stream().map(ClusterCalls::bytes).toList());
      }
    } while (!cursor.equals("0"));
  }

  private static List<RedisReply> parts(RedisReply reply) {
    return ((RedisReply.Array) reply).replies();
  }

  private static Bytes bytes(RedisReply reply) {
    return ((RedisReply.Bulk) reply).value();
  }

  /** The cluster's rule, as far as it places the keys of {@code databases}. */
  SlotRule rule(Collection<Integer> databases) {
    Map<Integer, Integer> pins = new HashMap<>();
    for (var one : get("/admin/databases", DatabasesResponse.class).databases()) {
      if (databases.contains(one.database())) {
        one.slot().ifPresent(slot -> pins.put(one.database(), slot));
      }
    }
    return new SlotRule(get("/admin/hash-tags", HashTagsResponse.class).enabled(), pins);
  }

  private <T extends Record> T get(String path, Class<T> type) {
    return ResponseBody.read(session.send(ApiRequest.read(path, Target.CLUSTER)).text(), type);
  }
}
