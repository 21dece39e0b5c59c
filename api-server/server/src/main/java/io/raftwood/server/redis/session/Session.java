package io.raftwood.server.redis.session;

import io.raftwood.redis.blocking.BlockedCall;
import io.raftwood.server.client.access.ConnectionUser;
import io.raftwood.server.redis.resp.ReplyWriter;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * The state of a connection: user, name, database and so on. Confined to the connection's I/O
 * thread, except for {@link #info} and the fields that it shows.
 */
public final class Session {
  /** The user of a client that sends only a password. */
  public static final String DEFAULT_USER = "default";

  /** A scratch session has no thread: commands that are tried on it must not wait. */
  private static final Executor NO_THREAD = Runnable::run;

  private final long id;
  private final InetSocketAddress client;
  private final LocalEndpoint node;
  private final ConnectionUser user;
  private final ConnectionMemory memory;
  private final MultiState transaction;
  private final Executor executor;
  private final Subscriptions subscriptions = new Subscriptions(this);
  private final ClientInfo info = new ClientInfo(this);
  private volatile int database;
  private volatile int protocol = ReplyWriter.FIRST_VERSION;
  private volatile Optional<BlockedCall> blockedCall = Optional.empty();
  private volatile boolean hasBlocked;
  private volatile boolean ended;

  private ReplyMode replyMode = ReplyMode.ON;

  /** Creates a session; {@code executor} hands tasks to the connection's I/O thread. */
  public Session(
      long id,
      InetSocketAddress client,
      LocalEndpoint node,
      ConnectionUser user,
      ConnectionMemory memory,
      Executor executor) {
    this.id = id;
    this.client = client;
    this.node = node;
    this.user = user;
    this.memory = memory;
    this.transaction = new MultiState(memory);
    this.executor = executor;
  }

  /** A copy of this session, on which commands can be tried without effect. */
  public Session scratch() {
    Session copy = new Session(id, client, node, user, memory, NO_THREAD);
    copy.rename(name());
    copy.library(library(), libraryVersion());
    copy.database = database;
    copy.speak(protocol);
    copy.noteUser();
    return copy;
  }

  /** Whether this is a {@link #scratch} copy, whose commands must change nothing outside it. */
  public boolean isScratch() {
    return executor.equals(NO_THREAD);
  }

  public long id() {
    return id;
  }

  /** Where the client has reached this node. */
  public LocalEndpoint node() {
    return node;
  }

  public InetSocketAddress client() {
    return client;
  }

  public ConnectionUser user() {
    return user;
  }

  public ConnectionMemory memory() {
    return memory;
  }

  public Executor executor() {
    return executor;
  }

  public String name() {
    return info.name;
  }

  public void rename(String newName) {
    info.name = newName;
  }

  /** What the client's library says about itself. */
  public void library(String newName, String newVersion) {
    info.library = newName;
    info.libraryVersion = newVersion;
  }

  public String library() {
    return info.library;
  }

  public String libraryVersion() {
    return info.libraryVersion;
  }

  public int database() {
    return database;
  }

  public void select(int other) {
    database = other;
  }

  public void speak(int version) {
    protocol = version;
  }

  public int protocol() {
    return protocol;
  }

  public MultiState transaction() {
    return transaction;
  }

  public Subscriptions subscriptions() {
    return subscriptions;
  }

  public ClientTracking tracking() {
    return subscriptions.tracking();
  }

  /** Whether the client has any subscription. */
  public boolean listens() {
    return subscriptions.count() > 0;
  }

  /** Whether the client may be told of a failover. */
  public boolean takesAnnouncements() {
    return listens() || SentinelAnnouncements.reconfiguresUnsubscribed(this);
  }

  /** Whether the client has subscribed in RESP2, where messages look like replies. */
  public boolean onlyListens() {
    return listens() && protocol == ReplyWriter.FIRST_VERSION;
  }

  /** The blocking request in flight; from any thread. */
  public Optional<BlockedCall> blockedCall() {
    return blockedCall;
  }

  public void blockedIn(Optional<BlockedCall> call) {
    blockedCall = call;
    hasBlocked = true;
  }

  /** Whether that request is currently blocked; from any thread. */
  public boolean isBlocked() {
    return blockedCall.filter(BlockedCall::isBlocked).isPresent();
  }

  /** Whether the client has sent a blocking request and may send another; from any thread. */
  public boolean isWorker() {
    return hasBlocked && !ended;
  }

  /** Restores the state of a new connection, for {@code RESET}. */
  public void reset() {
    transaction.end();
    subscriptions.clear();
    tracking().turnOff();
    user.forget();
    noteUser();
    rename("");
    replyMode = ReplyMode.ON;
    database = 0;
    protocol = ReplyWriter.FIRST_VERSION;
  }

  /** Executes no further request; the connection closes after the last reply. */
  public void end() {
    ended = true;
  }

  public boolean isEnded() {
    return ended;
  }

  /** Caches the user's name for {@link #info}, which other threads read. */
  public void noteUser() {
    info.userName = user.isAsked() ? user.name().orElse("") : "";
  }

  /** Notes a user authenticated by certificate, who is known once the client has sent data. */
  public void noteCertificate() {
    if (info.userName.isEmpty() && user.isAsked()) {
      noteUser();
    }
  }

  /** The user that was noted last. */
  public String userName() {
    String noted = info.userName;
    return noted.isEmpty() ? DEFAULT_USER : noted;
  }

  /** Unlike {@link #userName}, this tells the user "default" from a client that has no user. */
  public boolean hasUserOf(Session other) {
    return info.userName.equals(other.info.userName);
  }

  public ClientInfo info() {
    return info;
  }

  public ReplyMode replyMode() {
    return replyMode;
  }

  public void replyIn(ReplyMode mode) {
    replyMode = mode;
  }

  /** Formats {@code address} as {@code ip:port}. */
  public static String text(InetSocketAddress address) {
    return address.getAddress().getHostAddress() + ":" + address.getPort();
  }
}
