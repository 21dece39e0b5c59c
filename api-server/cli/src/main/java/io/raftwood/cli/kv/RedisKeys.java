package io.raftwood.cli.kv;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.ApiResponse;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.client.transport.Retry;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.syntax.RespCodec;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * One database as Redis clients see it, over HTTP. Methods throw {@link CommandFailedException}.
 *
 * @param sender sends a request and returns the response with status 200
 */
record RedisKeys(Function<ApiRequest, ApiResponse> sender, int database) {
  /** The type that stands for all but strings. */
  static final String OBJECT = "object";

  private static final int NAMES_STEP = 10_000;
  private static final int DETAILS_STEP = 500;
  private static final int DELETED_AT_ONCE = 500;
  private static final int DELETED_BYTES = 1 << 20;

  /** A key; a scan without details knows only its name. */
  record Key(Bytes name, String type, long size, long revision, OptionalLong ttl) {
    static Key of(JSONObject json) {
      return new Key(
          Bytes.wrap(Base64.getDecoder().decode(json.getString("key"))),
          json.getString("type"),
          json.getLongValue("size"),
          json.getLongValue("revision"),
          json.containsKey("ttl") ? OptionalLong.of(json.getLong("ttl")) : OptionalLong.empty());
    }
  }

  /** One step of a scan, and whether it is the last one. */
  record Page(List<Key> keys, boolean last) {}

  /** The pattern of the names that begin with {@code prefix}. */
  static Bytes beginningWith(Bytes prefix) {
    ByteArrayOutputStream pattern = new ByteArrayOutputStream();
    for (byte next : prefix.unsafeArray()) {
      if ("*?[]\\".indexOf(next) >= 0) {
        pattern.write('\\');
      }
      pattern.write(next);
    }
    pattern.write('*');
    return Bytes.wrap(pattern.toByteArray());
  }

  Optional<Key> describe(Bytes name) {
    ApiRequest request =
        ApiRequest.read("/redis/describe", KvTarget.key(name)).with("db", database);
    Bytes line = Bytes.wrap(Base64.getEncoder().encode(name.unsafeArray()));
    return keys(json(request.withBody(line))).stream().findFirst();
  }

  /** Scans the matching keys of {@code type} (empty = any) until {@code pages} returns false. */
  void scan(Bytes pattern, String type, boolean details, Predicate<Page> pages) {
    ApiRequest request =
        ApiRequest.read("/redis/keys", KvTarget.CLUSTER)
            .with("db", database)
            .with("type", type)
            .with("details", "" + details)
            .with("count", details ? DETAILS_STEP : NAMES_STEP)
            .withField("match", pattern);
    String cursor = "";
    while (cursor != null) {
      JSONObject page = json(request.with("cursor", cursor));
      cursor = page.getString("cursor");
      if (!pages.test(new Page(keys(page), cursor == null))) {
        return;
      }
    }
  }

  long count(Bytes pattern, String type) {
    return sum(pattern, type, List::size);
  }

  /** Deletes the matching keys and returns their number. */
  long deleteAll(Bytes pattern, String type) {
    return sum(pattern, type, this::delete);
  }

  private long sum(Bytes pattern, String type, Function<List<Bytes>, Integer> ofNames) {
    long[] sum = {0};
    scan(
        pattern,
        type,
        false,
        page -> {
          sum[0] += ofNames.apply(page.keys().stream().map(Key::name).toList());
          return true;
        });
    return sum[0];
  }

  /** Deletes {@code names}, each by a command of its own as their groups may differ. */
  int delete(List<Bytes> names) {
    int longest = names.stream().mapToInt(Bytes::length).max().orElse(1);
    int step = Math.max(1, Math.min(DELETED_AT_ONCE, DELETED_BYTES / longest));
    int deleted = 0;
    for (int at = 0; at < names.size(); at += step) {
      List<List<Bytes>> commands =
          names.subList(at, Math.min(names.size(), at + step)).stream()
              .map(name -> List.of(Bytes.utf8("DEL"), name))
              .toList();
      for (RedisReply reply : write(commands)) {
        deleted += (int) ((RedisReply.Number) checked(reply)).number();
      }
    }
    return deleted;
  }

  /** These writes have no idempotency key, so a lost response leaves their outcome unknown. */
  private List<RedisReply> write(List<List<Bytes>> commands) {
    try {
      return run(commands, false);
    } catch (CommandFailedException e) {
      throw e.exitCode() != ExitCode.UNAVAILABLE
          ? e
          : new CommandFailedException(
              ExitCode.UNKNOWN,
              "outcome-unknown",
              "the cluster did not respond; some keys may be deleted. Run the command again");
    }
  }

  /** The reply to a command that reads; it may be an error. */
  RedisReply read(List<Bytes> command) {
    return run(List.of(command), true).get(0);
  }

  private List<RedisReply> run(List<List<Bytes>> commands, boolean readOnly) {
    ApiRequest request =
        ApiRequest.post("/redis", KvTarget.CLUSTER, readOnly ? Retry.HEDGED : Retry.AT_MOST_ONCE)
            .with("db", database)
            .with("readonly", "" + readOnly);
    try {
      Bytes replies = sender.apply(request.withBody(RespCodec.encode(commands))).body();
      return RespCodec.decode(new ByteArrayInputStream(replies.unsafeArray()), commands.size());
    } catch (IOException e) {
      throw new CommandFailedException(ExitCode.UNAVAILABLE, "the response is incomplete");
    }
  }

  /** {@code reply}, unless it is an error. */
  static RedisReply checked(RedisReply reply) {
    if (reply instanceof RedisReply.Error error) {
      boolean passing = error.code().equals("TRYAGAIN") || error.code().equals("CLUSTERDOWN");
      int exitCode =
          error.message().startsWith("outcome unknown") ? ExitCode.UNKNOWN : ExitCode.FAILED;
      throw new CommandFailedException(passing ? ExitCode.UNAVAILABLE : exitCode, error.line());
    }
    return reply;
  }

  private JSONObject json(ApiRequest request) {
    return JSON.parseObject(sender.apply(request).text());
  }

  private static List<Key> keys(JSONObject page) {
    return page.getList("keys", JSONObject.class).stream().map(Key::of).toList();
  }
}
