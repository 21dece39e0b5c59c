package io.raftwood.server.redis.session;

import io.raftwood.redis.blocking.BlockedCall;
import io.raftwood.redis.pubsub.Topic;
import io.raftwood.server.client.access.ConnectionUser;
import io.raftwood.server.redis.resp.ReplyWriter;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * A connection as its client knows it: who uses it, what it is called. Confined to the connection's
 * I/O thread, but for {@link #line} and what it tells.
 */
public final class Session {
  /** The user of a client that sends only a password. */
  public static final String DEFAULT_USER = "default";

  /** A scratch session has no thread: nothing that is tried on it may wait. */
  private static final Executor NO_THREAD = Runnable::run;

  private final long id;
  private final InetSocketAddress client;
  private final LocalEndpoint node;
  private final ConnectionUser user;
  private final ConnectionMemory memory;
  private final OpenTransaction transaction;
  private final Executor executor;
  private final Subscriptions subscriptions = new Subscriptions(this);
  private final long openedNanos = System.nanoTime();
  private volatile Names names = new Names("", "", "");
  private volatile int database;
  private volatile String userName = "";
  private volatile int protocol = ReplyWriter.FIRST_VERSION;
  private volatile Optional<BlockedCall> blockedCall = Optional.empty();
  private boolean ended;

  /** What the client says about itself. */
  private record Names(String connection, String library, String version) {}

  /**
   * The connection number {@code id}.
   *
   * @param client its address
   * @param node where it has reached us
   * @param memory for its requests
   * @param executor hands tasks to the connection's I/O thread
   */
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
    this.transaction = new OpenTransaction(memory);
    this.executor = executor;
  }

  /** One like this, on which commands can be tried without effect. */
  public Session scratch() {
    Session copy = new Session(id, client, node, user, memory, NO_THREAD);
    copy.names = names;
    copy.database = database;
    copy.speak(protocol);
    copy.noteUser();
    return copy;
  }

  /** Whether commands are only tried on it, and must change nothing outside it. */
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

  /** For its requests. */
  public ConnectionMemory memory() {
    return memory;
  }

  public Executor executor() {
    return executor;
  }

  public String name() {
    return names.connection();
  }

  public void call(String newName) {
    names = new Names(newName, library(), libraryVersion());
  }

  /** What the client's library says about itself. */
  public void library(String newName, String newVersion) {
    names = new Names(name(), newName, newVersion);
  }

  public String library() {
    return names.library();
  }

  public String libraryVersion() {
    return names.version();
  }

  /** The database that its commands are for. */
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

  /** What was put off since {@code MULTI}. */
  public OpenTransaction transaction() {
    return transaction;
  }

  public Subscriptions subscriptions() {
    return subscriptions;
  }

  /** Whether it has subscribed to anything. */
  public boolean listens() {
    return subscriptions.count() > 0;
  }

  /** Whether it listens in a protocol that has no form of its own for messages. */
  public boolean onlyListens() {
    return listens() && protocol == ReplyWriter.FIRST_VERSION;
  }

  /** Its blocking call that is under way; from any thread. */
  public Optional<BlockedCall> blockedCall() {
    return blockedCall;
  }

  public void blockedIn(Optional<BlockedCall> call) {
    blockedCall = call;
  }

  /** Whether it waits for its turn in such a call; from any thread. */
  public boolean isBlocked() {
    return blockedCall.filter(BlockedCall::isBlocked).isPresent();
  }

  /** As it was when it began. */
  public void reset() {
    transaction.end();
    subscriptions.clear();
    user.forget();
    noteUser();
    call("");
    database = 0;
    protocol = ReplyWriter.FIRST_VERSION;
  }

  /** Nothing more is carried out; the connection closes behind the last reply. */
  public void end() {
    ended = true;
  }

  public boolean isEnded() {
    return ended;
  }

  /** For {@link #line}, which other threads ask for. */
  public void noteUser() {
    userName = user.isAsked() ? user.name().orElse("") : "";
  }

  /** A certificate stands for a user without a login; it is known once the client has sent. */
  public void noteCertificate() {
    if (userName.isEmpty() && user.isAsked()) {
      noteUser();
    }
  }

  /** The user that was noted last. */
  public String userName() {
    String noted = userName;
    return noted.isEmpty() ? DEFAULT_USER : noted;
  }

  /** What {@code CLIENT LIST} tells; from any thread. */
  public String line() {
    long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - openedNanos);
    return "id="
        + id
        + " addr="
        + text(client)
        + " laddr="
        + text(node.address())
        + " name="
        + name()
        + " age="
        + seconds
        + " flags="
        + flags()
        + " db="
        + database
        + " sub="
        + subscriptions.count(Topic.Kind.CHANNEL)
        + " psub="
        + subscriptions.count(Topic.Kind.PATTERN)
        + " ssub="
        + subscriptions.count(Topic.Kind.SHARD)
        + " user="
        + userName()
        + " resp="
        + protocol
        + " lib-name="
        + library()
        + " lib-ver="
        + libraryVersion();
  }

  private String flags() {
    String flags = (listens() ? "P" : "") + (isBlocked() ? "b" : "");
    return flags.isEmpty() ? "N" : flags;
  }

  /** An address as clients are told it. */
  public static String text(InetSocketAddress address) {
    return address.getAddress().getHostAddress() + ":" + address.getPort();
  }
}
