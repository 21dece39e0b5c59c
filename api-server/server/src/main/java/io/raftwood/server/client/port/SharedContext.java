package io.raftwood.server.client.port;

import io.raftwood.cluster.user.Users;
import io.raftwood.memory.ByteBudget;
import io.raftwood.memory.MemoryPlan;
import io.raftwood.raft.Bundle;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.RequestOptions;
import io.raftwood.server.client.AuditLog;
import io.raftwood.server.client.LongReads;
import io.raftwood.server.client.SlowLog;
import io.raftwood.server.client.access.Authentication;
import io.raftwood.server.client.access.CredentialCheck;
import io.raftwood.server.client.access.PasswordWork;
import io.raftwood.server.client.settings.AccessSettings;
import io.raftwood.server.client.settings.HttpSettings;
import io.raftwood.top.RequestSampler;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * The context that the ports of all client protocols share. Thread-safe.
 *
 * @param budget memory for requests
 * @param replies memory for large replies that clients have not read yet
 * @param leaving set when the node is about to stop, so that new clients should go elsewhere
 * @param draining set when its connections and long requests should end too
 */
public record SharedContext(
    HttpSettings settings,
    ClientPorts ports,
    Authentication access,
    ByteBudget budget,
    ByteBudget replies,
    SlowLog slow,
    AuditLog audit,
    RequestSampler sampler,
    LongReads longReads,
    AtomicBoolean leaving,
    AtomicBoolean draining) {
  private static final Duration NEVER_SLOW = Duration.ofDays(1);

  /** A context with budgets that follow from the heap and {@code settings}. */
  public static SharedContext of(
      HttpSettings settings,
      Supplier<Users> users,
      PasswordWork passwords,
      RequestSampler sampler) {
    AccessSettings access = settings.access();
    CredentialCheck credentials = new CredentialCheck(users, passwords, access.iterations());
    ByteBudget account = new ByteBudget(MemoryPlan.CLIENT_MEMORY.bytes());
    return new SharedContext(
        settings,
        new ClientPorts(settings),
        new Authentication(access.authentication(), users, credentials),
        account.part(settings.limits().bytesInFlightMax()),
        account.part(settings.limits().bytesInFlightMax()),
        new SlowLog(settings.slow(), System::nanoTime),
        new AuditLog(),
        sampler,
        new LongReads(),
        new AtomicBoolean(),
        new AtomicBoolean());
  }

  /** A context on the same threads that asks for no password, and has its own memory and flags. */
  public SharedContext isolated() {
    ByteBudget account = new ByteBudget(budget.account().limit());
    return new SharedContext(
        settings,
        ports,
        new Authentication(false, access.users(), access.check()),
        account.part(budget.limit()),
        account.part(replies.limit()),
        new SlowLog(NEVER_SLOW, System::nanoTime),
        audit,
        new RequestSampler(System.nanoTime()),
        longReads,
        new AtomicBoolean(),
        new AtomicBoolean());
  }

  /** The options of a request whose protocol cannot mark a reply as stale. */
  public RequestOptions options(Executor executor, Optional<Bundle> bundle) {
    Deadline deadline = Deadline.after(settings.timeouts().request());
    return new RequestOptions(
        ReadConsistency.LEASE, false, deadline, Optional.empty(), executor, bundle);
  }

  public boolean isLeaving() {
    return leaving.get();
  }
}
