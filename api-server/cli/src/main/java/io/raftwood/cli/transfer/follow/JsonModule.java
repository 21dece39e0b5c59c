package io.raftwood.cli.transfer.follow;

import com.alibaba.fastjson2.JSONObject;
import io.raftwood.cli.transfer.follow.changes.JsonDialect;
import io.raftwood.cli.transfer.redis.RedisInfo;
import io.raftwood.cli.transfer.state.TransferState;
import java.util.Optional;

/** Which module has made the JSON commands in the log, in this run and before. Thread-safe. */
final class JsonModule {
  private static final String DIALECT = "dialect";

  private final TransferState file;
  private Optional<JsonDialect> seen = Optional.empty();

  JsonModule(TransferState file) {
    this.file = file;
  }

  /** The log does not show where one server's commands end, so two dialects are an unknown one. */
  synchronized void observe(RedisInfo info) {
    JsonDialect.of(info::moduleVersion)
        .map(now -> stored().orElse(now) == now ? now : JsonDialect.UNKNOWN)
        .filter(next -> !stored().equals(Optional.of(next)))
        .ifPresent(next -> {
          file.saveDurably(JSONObject.of(DIALECT, next.name()));
          seen = Optional.of(next);
        });
  }

  synchronized JsonDialect dialect() {
    return stored().orElse(JsonDialect.UNKNOWN);
  }

  private Optional<JsonDialect> stored() {
    seen =
        seen.or(
            () -> Optional.ofNullable(file.load().getString(DIALECT)).map(JsonDialect::valueOf));
    return seen;
  }
}
