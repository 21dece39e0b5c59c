package io.raftwood.server.redis.session;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.user.Role;
import io.raftwood.redis.store.ConnectionStore;
import io.raftwood.redis.tracking.Invalidator;
import io.raftwood.redis.tracking.TrackedStore;
import io.raftwood.redis.tracking.Tracker;
import io.raftwood.redis.tracking.TrackingTable;
import io.raftwood.server.redis.resp.ReplyWriter;
import io.raftwood.server.redis.resp.RespReply;
import java.util.HashSet;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * A connection's part in client-side caching: it may track keys, and it writes the invalidations
 * that are meant for it, its own or redirected ones. Confined to the connection's I/O thread,
 * except for {@link #options}, {@link #redirect} and {@link #flags}.
 */
public final class ClientTracking {
  private static final String CHANNEL = "__redis__:invalidate";

  private final Session session;
  private final Runnable resume;

  /** The registrations whose invalidations this connection gets, and those that have some. */
  private final Set<Registration> sources = ConcurrentHashMap.newKeySet();

  private final Queue<Registration> ready = new ConcurrentLinkedQueue<>();
  private volatile Optional<Registration> own = Optional.empty();
  private volatile boolean closed;

  /** Whether {@code CLIENT CACHING} applies to the next command or transaction. */
  private boolean marked;

  /** Whether a request has used the {@link #store} since the last {@link #settle}. */
  private boolean inFlight;

  /** {@code resume} is called, on any thread, when there is something to {@link #write}. */
  ClientTracking(Session session, Runnable resume) {
    this.session = session;
    this.resume = resume;
  }

  /** Tracking from {@code ON} to {@code OFF}; shared with the thread of its receiver. */
  private final class Registration {
    private final Invalidator node;
    private final Tracker tracker;
    private volatile TrackingOptions options;
    private volatile ClientTracking receiver = ClientTracking.this;
    private volatile boolean broken;
    private boolean brokenReported;

    Registration(Invalidator node) {
      this.node = node;
      this.tracker = node.table().open(session.user().databases(), this::wake);
    }

    void sendTo(ClientTracking next) {
      detach();
      broken = false;
      brokenReported = false;
      receiver = next;
      next.sources.add(this);
      if (next.closed) {
        lose(next);
      }
      wake();
    }

    void detach() {
      receiver.sources.remove(this);
      receiver.ready.removeIf(this::equals);
    }

    void wake() {
      ClientTracking to = receiver;
      to.ready.add(this);
      to.resume.run();
    }

    void lose(ClientTracking gone) {
      if (receiver.equals(gone)) {
        broken = true;
        resume.run();
      }
    }

    /** A login or a change of users can change the databases that tracking began with. */
    boolean hasDatabasesOf(Session other) {
      return other.user().databases().equals(tracker.databases());
    }

    boolean mayTell(Session other) {
      return other.user().may(Role.READ) && (other.hasUserOf(session) || hasDatabasesOf(other));
    }
  }

  /** Turns tracking on or changes its options. If it throws, nothing has changed. */
  public void turnOn(Invalidator node, TrackingOptions asked, Session receiver) {
    TrackingOptions next = options().map(asked::after).orElse(asked);
    Set<Bytes> added = new HashSet<>(next.prefixes());
    options().ifPresent(earlier -> earlier.prefixes().forEach(added::remove));
    Registration registration = own.orElseGet(() -> new Registration(node));
    if (!node.table().broadcast(registration.tracker, added)) {
      if (own.isEmpty()) {
        node.table().close(registration.tracker);
      }
      throw LocalCommand.refused("this node's clients track too many prefixes: use fewer");
    }
    registration.options = next;
    own = Optional.of(registration);
    registration.sendTo(receiver.tracking());
    if (closed) {
      turnOff();
    }
  }

  public void turnOff() {
    own.ifPresent(registration -> {
      registration.node.table().close(registration.tracker);
      registration.detach();
    });
    own = Optional.empty();
    marked = false;
    inFlight = false;
  }

  /** To be called when the connection has closed. */
  public void close() {
    closed = true;
    turnOff();
    sources.forEach(source -> source.lose(this));
  }

  /** Empty while tracking is off. */
  public Optional<TrackingOptions> options() {
    return own.map(registration -> registration.options);
  }

  /** The ID of the receiver: 0 without a redirection, and -1 while tracking is off. */
  public long redirect() {
    return options().map(TrackingOptions::redirect).orElse(-1L);
  }

  /** Whether the receiver has closed, or lost its rights. */
  public boolean isBroken() {
    return own.filter(registration -> registration.broken).isPresent();
  }

  /** The letters for {@code CLIENT LIST}. */
  public String flags() {
    return options()
        .map(on -> "t" + (isBroken() ? "R" : "") + (on.prefixes().isEmpty() ? "" : "B"))
        .orElse("");
  }

  /** Makes the next command the exception of {@code OPTIN} or {@code OPTOUT}. */
  public void mark() {
    marked = true;
  }

  public boolean isMarked() {
    return marked;
  }

  /** To be called after each reply. */
  public void replied(ParsedRequest call) {
    marked = marked && (call.name().equals("client") || session.transaction().isOpen());
  }

  /** The store for this connection's next request. */
  public ConnectionStore store(ConnectionStore shared) {
    if (own.isEmpty()) {
      return shared;
    }
    Registration registration = own.get();
    boolean tracksReads =
        switch (registration.options.mode()) {
          case DEFAULT -> true;
          case BCAST -> false;
          case OPTIN -> marked;
          case OPTOUT -> !marked;
        };
    inFlight = true;
    return new TrackedStore(
        shared,
        registration.node,
        registration.tracker,
        tracksReads,
        registration.options.noLoop());
  }

  /** To be called whenever all requests that have begun have their replies in the output. */
  public void settle() {
    if (inFlight) {
      inFlight = false;
      own.ifPresent(registration -> registration.node.table().replied(registration.tracker));
    }
  }

  /** Whether there is something to {@link #write}. */
  public boolean hasOutput() {
    return !ready.isEmpty();
  }

  /** Passes the next few invalidations to {@code out}. */
  public void write(ReplyWriter out) {

    Registration source = ready.poll();
    if (source == null) {
      return;
    }
    // Read first: a change of the databases empties the queue.
    boolean current = source.hasDatabasesOf(session);
    TrackingTable.Invalidations next = source.node.table().poll(source.tracker);
    if (!source.mayTell(session) || session.isEnded()) {
      source.lose(this);
    } else if (next.all() || !current) {
      push(out, ReplyWriter::nil);
    } else {
      for (Bytes key : next.keys()) {
        push(
            out,
            keys -> {
              keys.array(1);
              keys.bulk(key);
            });
      }
    }
  }

  /** Reports a broken redirection, and applies the present rights of a tracking connection. */
  public void supervise(ReplyWriter out) {
    if (own.isEmpty() || session.isEnded()) {
      return;
    }
    Registration registration = own.get();
    if (!session.user().may(Role.READ)) {
      session.end();
    } else if (!registration.hasDatabasesOf(session)) {
      registration.node.table().confine(registration.tracker, session.user().databases());
    } else if (registration.broken && !registration.brokenReported && speaksResp3()) {
      registration.brokenReported = true;
      out.push(2);
      out.bulk("tracking-redir-broken");
      out.number(redirect());
    }
  }

  /** In RESP2, only a subscriber can tell a message from a reply. */
  private void push(ReplyWriter out, RespReply keys) {
    if (speaksResp3()) {
      out.push(2);
      out.bulk("invalidate");
      keys.writeTo(out);
    } else if (session.listens()) {
      out.push(3);
      out.bulk("message");
      out.bulk(CHANNEL);
      keys.writeTo(out);
    }
  }

  private boolean speaksResp3() {
    return session.protocol() > ReplyWriter.FIRST_VERSION;
  }
}
