package io.raftwood.cli.transfer.follow;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.IoErrors;
import io.raftwood.cli.backup.ClusterSummary;
import io.raftwood.cli.backup.TransferProgress;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.client.Target;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.text.ProgressLine;
import io.raftwood.cli.transfer.cluster.TargetKeys;
import io.raftwood.cli.transfer.follow.FollowState.Phase;
import io.raftwood.cli.transfer.follow.changes.ChangeApplier;
import io.raftwood.cli.transfer.follow.changes.ChangeLog;
import io.raftwood.cli.transfer.follow.changes.ClusterCalls;
import io.raftwood.cli.transfer.follow.changes.FinishSignal;
import io.raftwood.cli.transfer.follow.changes.FollowDirectory;
import io.raftwood.cli.transfer.follow.changes.FollowLag;
import io.raftwood.cli.transfer.follow.changes.FollowScope;
import io.raftwood.cli.transfer.follow.changes.GroupCheckpoints;
import io.raftwood.cli.transfer.follow.changes.HeldExpiry;
import io.raftwood.cli.transfer.follow.changes.LateWrites;
import io.raftwood.cli.transfer.redis.KeyWrites;
import io.raftwood.cli.transfer.redis.RdbFile;
import io.raftwood.cli.transfer.redis.RdbImport;
import io.raftwood.cli.transfer.redis.RedisHeadroom;
import io.raftwood.cli.transfer.redis.RedisInfo;
import io.raftwood.cli.transfer.redis.RedisPosition;
import io.raftwood.cli.transfer.redis.RedisSource;
import io.raftwood.cli.transfer.source.DatabaseChoice;
import io.raftwood.cli.transfer.source.ImportInput;
import io.raftwood.cli.transfer.source.RedisAddress;
import io.raftwood.cli.transfer.source.SourceOptions;
import io.raftwood.cli.transfer.state.LeftOutKeys;
import io.raftwood.cli.transfer.state.TransferState;
import io.raftwood.redis.GlobPattern;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * {@code import --follow}: imports a snapshot, applies the changes after it, and at the end
 * releases the expiries. A later run resumes each phase. Methods throw {@link
 * CommandFailedException}.
 */
public final class RedisFollow {
  /** How long it watches for a writer before it gives up following. */
  private static final long WATCH_NANOS = 1_000_000_000;

  private static final String WAYS_ON =
      "Following has not finished, and no copied key expires. Run the command again: unchanged to resume, with"
          + " --start-over to copy anew, or with --finish --force to keep what has arrived.";

  private static final String RELEASE_ON =
      "Clients cannot switch yet. Run the command again, with --finish --force if Redis is gone.";

  /**
   * Where it reports: results go to {@code out}, the copy to {@code pace}, and the lag to {@code
   * lag}.
   */
  public record Display(PrintWriter out, TransferProgress pace, ProgressLine lag) {}

  private final CommandSession session;
  private final ClusterCalls cluster;
  private final RedisAddress address;
  private final SourceOptions from;
  private final FollowOptions options;
  private final FollowScope scope;
  private final Display display;
  private final int timeoutSeconds;
  private final FinishSignal signal = new FinishSignal();
  private final FollowLag lag = new FollowLag();
  private final FollowWarnings warnings;
  private FollowDirectory directory;
  private FollowState state;

  public RedisFollow(
      CommandSession session,
      RedisAddress address,
      SourceOptions from,
      FollowOptions options,
      Display display,
      int timeoutSeconds) {
    this.session = session;
    this.cluster = new ClusterCalls(session);
    this.address = address;
    this.from = from;
    this.options = options;
    this.display = display;
    this.timeoutSeconds = timeoutSeconds;
    this.scope =
        new FollowScope(
            from.databases(address).mapping(),
            new GlobPattern(Bytes.utf8(from.pattern())),
            options.crossGroupWrites,
            () -> state.module().dialect());
    this.warnings = new FollowWarnings(from.databases(address), from.allowsEviction(), this::warn);
  }

  /** Keeps its files in the directory {@code path}. */
  public void run(Path path) {
    signal.around(
        () -> {
          try (FollowDirectory opened = new FollowDirectory(path)) {
            directory = opened;
            if (takeOver()) {
              runPhases();
            }
            if (warnings.gaps().list().isEmpty()) {
              say("caught up: clients can switch to the cluster");
            }
            say("finished");
          } catch (IOException e) {
            throw advised(new CommandFailedException(ExitCode.FAILED, IoErrors.describe(path, e)));
          } catch (CommandFailedException e) {
            throw advised(e);
          } finally {
            display.lag().end();
          }
          warnings.gaps().requireNone("following has ended, but is incomplete");
        },
        session::warn);
  }

  private CommandFailedException advised(CommandFailedException e) {
    if (state == null || state.phase() == Phase.NEW) {
      return e;
    }
    return CommandFailedException.advised(
        e.exitCode(), e.reason(), state.phase() == Phase.RELEASING ? RELEASE_ON : WAYS_ON);
  }

  /** Takes the lock. Returns false if its holder has finished on request. */
  private boolean takeOver() throws IOException {
    if (options.finish) {
      return new FinishRequest(directory, warnings).takeOver();
    }
    if (!directory.tryLock()) {
      throw new CommandFailedException(
          ExitCode.CONFLICT, "another import is using " + directory.path());
    }
    return true;
  }

  private void runPhases() throws IOException {
    directory.clearReport();
    String what = ClusterSummary.ask(session).id() + " " + scope.databases() + " " + from.pattern();
    state = new FollowState(directory, what);
    // From the release on, the keys may be in use.
    boolean unused = state.phase() == Phase.COPYING || state.phase() == Phase.FOLLOWING;
    if (options.startOver && unused || state.phase() == Phase.DISCARDING) {
      discard();
      state = new FollowState(directory, what);
    }
    if (state.phase() == Phase.NEW) {
      prepare();
    }
    warnings.keepIn(new TransferState(directory.path().resolve("warnings")));
    try (SourceMonitor monitor = new SourceMonitor(this::connect, this::observe)) {
      if (state.phase() == Phase.NEW) {
        begin(monitor);
      } else {
        resume(monitor);
      }
    }
    warnings.repeat();
    directory.setReport(warnings.report());
    directory.clear();
  }

  private void observe(RedisInfo info) {
    info.offsetIn(state.history()).ifPresent(offset -> lag.sourceAt(offset, System.nanoTime()));
    state.module().observe(info);
    warnings.observe(info);
  }

  /** An overdue key goes with all that it holds, so no client may have written to it yet. */
  private void release() throws IOException {
    state.enter(Phase.RELEASING);
    // Without its checkpoint, a late request does nothing.
    remove(0, GroupCheckpoints.pattern(state.id()), UnaryOperator.identity());
    warn("restoring expiries");
    if (ExpiryRelease.run(cluster, scope, display.pace())) {
      warnings.expiriesAreRestored();
    }
  }

  private void discard() throws IOException {
    // The copy may be all that is left of a source that is gone.
    requireSource();
    state.enter(Phase.DISCARDING);
    remove(0, GroupCheckpoints.pattern(state.id()), UnaryOperator.identity());
    scope
        .databases()
        .values()
        .forEach(database -> remove(database, scope.pattern(), GroupCheckpoints::others));
    libraries().removeAll();
    directory.clear();
  }

  private FollowedLibraries libraries() {
    return new FollowedLibraries(cluster, state, !from.selects(from.databases(address)), warnings);
  }

  private void remove(int database, GlobPattern pattern, UnaryOperator<List<Bytes>> filter) {
    cluster.scan(
        database, pattern, names -> new TargetKeys(session).remove(database, filter.apply(names)));
  }

  private void prepare() throws IOException {
    scope.databases().values().forEach(this::requireEmpty);
    requireSource();
    directory.clear();
  }

  private void requireSource() {
    try (RedisSource redis = connect()) {
      RedisHeadroom.requireForBacklog(redis, from.allowsEviction());
    }
  }

  private void begin(SourceMonitor monitor) throws IOException {
    // Evictions count from before the snapshot.
    monitor.ask();
    monitor.start();
    try (ReplicaLink link = new ReplicaLink(connect())) {
      state.beginAt(link.download(directory.snapshot(), display.pace()));
      lag.sourceAt(state.snapshotOffset(), System.nanoTime());
      state.saveHistory(link.history());
      state.enter(Phase.COPYING);
      follow(monitor, Optional.of(link));
    }
  }

  private void resume(SourceMonitor monitor) throws IOException {
    session.warn("raftwood: resuming according to " + directory.path());
    if (!isForced()) {
      monitor.start();
    }
    follow(monitor, Optional.empty());
  }

  private boolean isForced() {
    return options.force || state.isIncomplete();
  }

  /** A change has the same effect as in the source only if it meets the same data. */
  private void requireEmpty(int database) {
    cluster.scan(
        database,
        scope.pattern(),
        names -> {
          List<Bytes> keys = GroupCheckpoints.others(names);
          if (!keys.isEmpty()) {
            throw new CommandFailedException(
                ExitCode.FAILED,
                ("database %d of the cluster is not empty: it has the key %s. Nothing was imported;"
                        + " empty it, or give --to-database or --match")
                    .formatted(database, Target.quoted(keys.get(0))));
          }
        });
  }

  private RedisSource connect() {
    RedisSource redis = new RedisSource(address);
    try {
      redis.connect(from, timeoutSeconds);
      return redis;
    } catch (CommandFailedException e) {
      redis.close();
      throw e;
    }
  }

  private void follow(SourceMonitor monitor, Optional<ReplicaLink> link) throws IOException {
    ChangeLog log = new ChangeLog(directory.path(), state.position().offset());
    try (ChangeReceiver receiver =
        new ChangeReceiver(this::connect, monitor, log, state.history(), state::saveHistory)) {
      FollowLoop loop =
          new FollowLoop(
              state,
              log,
              receiver,
              () ->
                  new ChangeApplier(
                      cluster, scope, state.checkpoints(cluster, scope), libraries()::apply),
              lag,
              display.lag(),
              Duration.ofSeconds(timeoutSeconds));
      if (isForced()) {
        if (state.phase() != Phase.RELEASING) {
          salvage(loop);
        }
        state.markIncomplete();
        release();
        warnings.addGap("it was ended by force: the cluster may lack changes of the source");
        return;
      }
      receiver.start(link);
      if (state.phase() != Phase.RELEASING) {
        copy();
        catchUp(loop, log);
      }
      release();
      if (isWrittenTo(loop, log)) {
        warnings.addGap(
            "Redis was written to: the cluster lacks its changes after offset "
                + state.position().offset());
      }
    }
  }

  /** Follows until it is asked to finish, and the source has no writer. */
  private void catchUp(FollowLoop loop, ChangeLog log) throws IOException {
    signal.listen();
    while (true) {
      loop.run(() -> options.finish || signal.isReceived() || directory.isAskedToFinish());
      TransferProgress.pause(WATCH_NANOS);
      if (!isWrittenTo(loop, log)) {
        return;
      }
      if (options.finish || signal.isReceived()) {
        throw new CommandFailedException(ExitCode.FAILED, FinishRequest.WRITTEN_TO);
      }
      warn("raftwood: warning: " + FinishRequest.WRITTEN_TO);
      directory.declineToFinish();
    }
  }

  private boolean isWrittenTo(FollowLoop loop, ChangeLog log) throws IOException {
    return new LateWrites(cluster::run).exist(log, state.position(), loop.awaitSource(), scope);
  }

  private void salvage(FollowLoop loop) throws IOException {
    try {
      copy();
      while (loop.round()) {
        display.lag().show(() -> "finishing: offset " + state.position().offset());
      }
    } catch (CommandFailedException e) {
      if (ClusterCalls.isTransient(e)) {
        throw e;
      }
      session.warn("raftwood: warning: " + e.reason());
    }
  }

  private void copy() throws IOException {
    if (state.phase() != Phase.COPYING) {
      return;
    }
    Path checkpoint = directory.path().resolve("copy");
    DatabaseChoice choice = from.databases(address);
    try (ImportInput input =
            new ImportInput(directory.snapshot().toString(), InputStream.nullInputStream());
        RdbFile rdb = new RdbFile(input, directory.path());
        LeftOutKeys leftOut = new LeftOutKeys(checkpoint)) {
      rdb.check(display.pace());
      libraries().copy(rdb.libraries(warnings::addGap));
      RedisPosition position =
          new RedisPosition(session, new TransferState(checkpoint), leftOut, choice);
      new RdbImport(
              rdb,
              new KeyWrites(session, position, false),
              display.pace(),
              from.pattern(),
              HeldExpiry::hold)
          .run();
      say("copied: " + position.counts());
      List<String> gaps = new ArrayList<>(position.gaps());
      if (choice.all()) {
        gaps.addAll(choice.gaps(rdb.databases()));
      }
      if (!gaps.isEmpty()) {
        throw new CommandFailedException(
            ExitCode.FAILED,
            "keys that are left out cannot be followed:\n  " + String.join("\n  ", gaps));
      }
    }
    state.enter(Phase.FOLLOWING);
    Files.delete(directory.snapshot());
  }

  private void warn(String line) {
    display.lag().end();
    session.warn(line);
  }

  private void say(String result) {
    display.lag().end();
    display.out().println(result);
    display.out().flush();
  }
}
