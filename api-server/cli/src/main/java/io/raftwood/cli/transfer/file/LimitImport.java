package io.raftwood.cli.transfer.file;

import com.alibaba.fastjson2.JSONObject;
import io.raftwood.cli.backup.ClusterSummary;
import io.raftwood.cli.backup.DatabaseLimits;
import io.raftwood.cli.backup.DatabaseLimits.Limit;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.Gaps;
import io.raftwood.cli.transfer.state.TransferState;
import io.raftwood.kv.KvLimits;
import io.raftwood.server.response.DatabasesResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Brings the limits of the databases that an import finds empty and unlimited. A database in use
 * stays as it is, like a key that exists. Limits are set after the keys, which must not be evicted
 * half imported. Until then they are noted on disk, since a later run finds those databases in use.
 * Methods throw {@link CommandFailedException}. Not thread-safe.
 */
final class LimitImport {
  private static final String CLUSTER = "cluster";

  private final CommandSession session;
  private final Path checkpoint;
  private final Map<Integer, Limit> pending = new TreeMap<>();

  LimitImport(CommandSession session, Path checkpoint) {
    this.session = session;
    this.checkpoint = checkpoint;
  }

  private TransferState note(int database) {
    return new TransferState(Path.of(checkpoint + ".limit-" + database));
  }

  /** Takes a limit, before the keys of its database are written. */
  void offer(Limit limit) {
    DatabasesResponse listing = new DatabaseLimits(session).listing();
    if (!listing.unavailable().isEmpty()) {
      throw new CommandFailedException(
          ExitCode.UNAVAILABLE,
          "whether database %s is in use is unknown: no answer from %s"
              .formatted(limit.database(), String.join(", ", listing.unavailable())));
    }
    if (listing.databases().stream()
        .noneMatch(one ->
            one.database() == limit.database()
                && (one.keys() > 0 || one.bytes() > 0 || one.limit() > 0))) {
      pending.put(limit.database(), limit);
      // A short import works in a read-only directory.
      if (Files.isWritable(checkpoint.getParent())) {
        note(limit.database())
            .saveDurably(limit.json().fluentPut(CLUSTER, ClusterSummary.ask(session).id()));
      }
    }
  }

  /** Sets those of this run and of earlier ones, for the databases that {@code whole} accepts. */
  void finish(IntPredicate whole, Gaps gaps) {
    for (int database : IntStream.range(0, KvLimits.DATABASES).filter(whole).toArray()) {
      JSONObject noted = note(database).load();
      if (!noted.isEmpty() && ClusterSummary.ask(session).id().equals(noted.getString(CLUSTER))) {
        pending.putIfAbsent(database, Limit.of(noted));
      }
    }
    DatabaseLimits limits = new DatabaseLimits(session);
    for (Limit limit : pending.values()) {
      boolean unlimited =
          limits.all().stream().noneMatch(one -> one.database() == limit.database());
      if (unlimited && limits.set(limit, /* force= */ false, gaps)) {
        session.warn("raftwood: " + limit.label() + " is set, as in the file");
      }
      note(limit.database()).delete();
    }
  }
}
