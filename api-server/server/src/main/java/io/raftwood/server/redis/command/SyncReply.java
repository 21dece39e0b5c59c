package io.raftwood.server.redis.command;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.user.Role;
import io.raftwood.raft.Deadline;
import io.raftwood.server.redis.resp.RespReply;
import io.raftwood.server.redis.session.LocalCommand;
import io.raftwood.server.redis.session.PartialReply;
import io.raftwood.server.redis.session.Session;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Hands the reply to a {@code SYNC} from the thread that writes it to its connection, one part each
 * time that asks. Writing blocks, and throws {@link CancellationException} once the client is gone.
 */
public final class SyncReply {
  private static final int PART_BYTES = 64 << 10;
  private static final long POLL_MILLIS = 200;
  private static final Duration KEEP_ALIVE = Duration.ofSeconds(1);

  private final Session session;
  private final BooleanSupplier isConnected;
  private final Consumer<Boolean> audit;
  private final BlockingQueue<CompletableFuture<RespReply>> demands = new LinkedBlockingQueue<>();
  private final ByteArrayOutputStream part = new ByteArrayOutputStream();
  private Deadline nextKeepAlive = Deadline.after(KEEP_ALIVE);
  private Runnable whileWaiting = () -> {};
  private boolean begun;

  /** {@code audit} is told whether there is a file, before its first byte leaves. */
  SyncReply(Session session, BooleanSupplier isConnected, Consumer<Boolean> audit) {
    this.audit = audit;
    this.session = session;
    this.isConnected = isConnected;
  }

  /** Runs on the I/O thread. An error in the middle would be taken for a part of the file. */
  CompletableFuture<RespReply> nextPart() {
    if (!session.user().may(Role.ADMIN)) {
      return CompletableFuture.completedFuture(out -> session.end());
    }
    CompletableFuture<RespReply> demand = new CompletableFuture<>();
    demands.add(demand);
    return demand;
  }

  /** Sends an empty line now and then, which clients skip before the file. */
  public void keepAlive() {
    if (nextKeepAlive.passed()) {
      nextKeepAlive = Deadline.after(KEEP_ALIVE);
      part.write('\n');
      sendPart();
    }
  }

  /** The stream for a file of {@code length} bytes; {@code waiting} runs while it blocks. */
  public OutputStream beginFile(long length, Runnable waiting) {
    begun = true;
    audit.accept(true);
    whileWaiting = waiting;
    part.writeBytes(Bytes.utf8("$" + length + "\r\n").unsafeArray());
    return new OutputStream() {
      @Override
      public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
      }

      @Override
      public void write(byte[] bytes, int from, int count) {
        for (int done = 0; done < count; done += PART_BYTES) {
          if (part.size() >= PART_BYTES) {
            sendPart();
          }
          part.write(bytes, from + done, Math.min(PART_BYTES, count - done));
        }
      }
    };
  }

  private void sendPart() {
    LocalCommand rest =
        new LocalCommand(LocalCommand.form("sync", 1), true, (same, arguments) -> nextPart());
    if (!send(new PartialReply(Bytes.wrap(part.toByteArray()), rest))) {
      throw new CancellationException("the client has left");
    }
    part.reset();
  }

  /** Ends the connection. A client notices a {@code failure} within the file by its length. */
  void end(Optional<String> failure) {
    if (!begun) {
      audit.accept(false);
    }
    whileWaiting = () -> {};
    send(out -> {
      if (failure.isEmpty()) {
        out.raw(Bytes.wrap(part.toByteArray()));
      } else if (!begun) {
        out.error("TRYAGAIN", "no RDB file was made: " + failure.get());
      }
      session.end();
    });
  }

  private boolean send(RespReply reply) {
    try {
      while (!demands.isEmpty() || isConnected.getAsBoolean()) {
        whileWaiting.run();
        CompletableFuture<RespReply> demand = demands.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
        if (demand != null) {
          return demand.complete(reply);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return false;
  }
}
