package io.raftwood.raft.jraft.snapshot;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.RaftClientService;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileResponse;
import com.alipay.sofa.jraft.rpc.RpcResponseClosureAdapter;
import com.alipay.sofa.jraft.util.Endpoint;
import com.google.protobuf.ByteString;
import io.raftwood.raft.jraft.patch.SnapshotPieces;
import io.raftwood.storage.DamagedSnapshotException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The files of a snapshot at the leader, read by JRaft's requests. Methods block, and are for one
 * thread; any thread may {@link #cancel}.
 */
public final class SnapshotSource {
  private static final Pattern URI = Pattern.compile("remote://(.+):(\\d{1,5})/(\\d{1,19})");

  /** JRaft's own size: larger pieces are very slow on a leader without {@link SnapshotPieces}. */
  private static final int SMALL_PIECE_BYTES = 128 << 10;

  private static final int PIECES_IN_FLIGHT = 4;
  private static final int LIST_BYTES_MAX = 16 << 20;
  private static final int TIMEOUT_MILLIS = 30_000;
  private static final int ATTEMPTS = 3;

  private final Address address;
  private final RaftClientService client;
  private final IncomingSnapshot incoming;
  private final Semaphore events = new Semaphore(0);
  private volatile boolean cancelled;
  private boolean largePieces;

  /** Where a snapshot is offered: the leader, and the id that it has there. */
  public record Address(Endpoint leader, long readerId) {
    /** What JRaft's {@code uri} names; empty if it is malformed. */
    public static Optional<Address> parse(String uri) {
      Matcher parts = URI.matcher(uri);
      if (!parts.matches()) {
        return Optional.empty();
      }
      Endpoint leader = new Endpoint(parts.group(1), Integer.parseInt(parts.group(2)));
      return Optional.of(new Address(leader, Long.parseUnsignedLong(parts.group(3))));
    }
  }

  /** The transfer has ended for a reason outside this node's disk. */
  static final class BrokenException extends Exception {
    private static final long serialVersionUID = 1L;

    private final int code;

    BrokenException(int code, String message) {
      super(message);
      this.code = code;
    }

    int code() {
      return code;
    }
  }

  /** Takes the pieces of a file in their order. */
  interface Sink {
    void accept(ByteString piece) throws IOException;
  }

  private record Reply(Status status, GetFileResponse response) {}

  private record Piece(GetFileRequest request, CompletableFuture<Reply> reply) {}

  SnapshotSource(Address address, RaftClientService client, IncomingSnapshot incoming) {
    this.address = address;
    this.client = client;
    this.incoming = incoming;
  }

  void cancel() {
    cancelled = true;
    events.release();
  }

  boolean isCancelled() {
    return cancelled;
  }

  void checkCancelled() throws BrokenException {
    if (cancelled) {
      throw new BrokenException(RaftError.ECANCELED.getNumber(), "the copy was cancelled");
    }
  }

  /** A list of files, whose length is not known. */
  ByteString readList(String name) throws BrokenException {
    ByteString content = ByteString.EMPTY;
    while (content.size() <= LIST_BYTES_MAX) {
      GetFileResponse response = await(send(request(name, content.size(), SMALL_PIECE_BYTES)));
      content = content.concat(response.getData());
      if (response.getEof() || response.getData().isEmpty()) {
        largePieces = response.getReadSize() > 0;
        return content;
      }
    }
    throw new DamagedSnapshotException(name, "has more than " + LIST_BYTES_MAX + " bytes");
  }

  /** Shows the leader that the copy advances, by a file that need not be sent. */
  void skip(String name) throws BrokenException {
    await(send(request(name, 0, 1)));
  }

  /** Reads a file of {@code length} bytes from the offset {@code from} on. */
  void read(String name, long from, long length, Sink sink) throws BrokenException, IOException {
    boolean large = largePieces && incoming.windows().tryAcquire();
    try {
      read(name, from, length, sink, large);
    } finally {
      if (large) {
        incoming.windows().release();
      }
    }
  }

  private void read(String name, long from, long length, Sink sink, boolean large)
      throws BrokenException, IOException {
    // At a low rate in smaller pieces, of whole KiB: JRaft sends no less.
    long kibibytes = Math.max(1, incoming.bytesPerSecond() / PIECES_IN_FLIGHT >> 10);
    int size =
        (int) Math.min(kibibytes << 10, large ? SnapshotPieces.BYTES_MAX : SMALL_PIECE_BYTES);
    int window = large ? PIECES_IN_FLIGHT : 1;
    Queue<Piece> inFlight = new ArrayDeque<>();
    long next = from;
    while (next < length || !inFlight.isEmpty()) {
      if (next < length && inFlight.size() < window) {
        pause(incoming.reserve((int) Math.min(size, length - next)));
        inFlight.add(send(request(name, next, size)));
        next += size;
      } else {
        Piece piece = inFlight.remove();
        ByteString data = await(piece).getData();
        if (data.size() != Math.min(size, length - piece.request.getOffset())) {
          throw new DamagedSnapshotException(name, "does not have " + length + " bytes");
        }
        incoming.received(data.size());
        sink.accept(data);
      }
    }
  }

  private GetFileRequest request(String name, long offset, int count) {
    return GetFileRequest.newBuilder()
        .setReaderId(address.readerId)
        .setFilename(name)
        .setOffset(offset)
        .setCount(count)
        .setReadPartly(true)
        .build();
  }

  private Piece send(GetFileRequest request) {
    CompletableFuture<Reply> reply = new CompletableFuture<>();
    if (!client.connect(address.leader)) {
      reply.complete(new Reply(new Status(RaftError.EHOSTDOWN, "not connected"), null));
      return new Piece(request, reply);
    }
    var unused =
        client.getFile(
            address.leader,
            request,
            TIMEOUT_MILLIS,
            new RpcResponseClosureAdapter<>() {
              @Override
              public void run(Status status) {
                reply.complete(new Reply(status, getResponse()));
                events.release();
              }
            });
    return new Piece(request, reply);
  }

  /** Repeats a request that was lost: to begin anew would mean to verify all kept files again. */
  private GetFileResponse await(Piece first) throws BrokenException {
    Piece piece = first;
    String name = piece.request.getFilename();
    for (int attempt = 1; ; attempt++) {
      Reply reply = reply(piece);
      Status status = reply.status;
      if (status.isOk()) {
        return reply.response;
      }
      if (status.getRaftError() == RaftError.EIO) {
        // Passed on as it is, JRaft would take it for a fault of this node's disk.
        throw new DamagedSnapshotException(name, "is unreadable: " + status.getErrorMsg());
      }
      if (status.getRaftError() == RaftError.ENOENT || attempt == ATTEMPTS) {
        throw new BrokenException(status.getCode(), name + ": " + status.getErrorMsg());
      }
      pause(TimeUnit.SECONDS.toNanos(attempt - 1));
      piece = send(piece.request);
    }
  }

  private Reply reply(Piece piece) throws BrokenException {
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(2L * TIMEOUT_MILLIS);
    checkCancelled();
    while (!piece.reply.isDone() && deadline - System.nanoTime() > 0) {
      awaitEvent(deadline);
    }
    // The client has a timeout of its own, but drops a reply when its threads are all busy.
    return piece.reply.getNow(new Reply(new Status(RaftError.ETIMEDOUT, "no reply"), null));
  }

  private void pause(long nanos) throws BrokenException {
    long deadline = System.nanoTime() + nanos;
    while (deadline - System.nanoTime() > 0) {
      awaitEvent(deadline);
    }
  }

  private void awaitEvent(long deadline) throws BrokenException {
    checkCancelled();
    try {
      if (events.tryAcquire(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
        events.drainPermits();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      cancelled = true;
    }
    checkCancelled();
  }
}
