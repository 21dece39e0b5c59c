package io.raftwood.server.redis;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.read.ListAppender;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.kv.redis.ExpiryCounts;
import io.raftwood.redis.machine.CommandTable;
import io.raftwood.redis.syntax.CommandSignature;
import io.raftwood.server.client.access.ConnectionUser;
import io.raftwood.server.http.TestServer;
import io.raftwood.server.redis.connection.RedisContext;
import io.raftwood.server.redis.connection.RequestQueue;
import io.raftwood.server.redis.resp.ProtocolException;
import io.raftwood.server.redis.resp.ReplyWriter;
import io.raftwood.server.redis.resp.Request;
import io.raftwood.server.redis.resp.RequestReader;
import io.raftwood.server.redis.session.ConnectionMemory;
import io.raftwood.server.redis.session.LocalCommand;
import io.raftwood.server.redis.session.LocalEndpoint;
import io.raftwood.server.redis.session.NodeView;
import io.raftwood.server.redis.session.Session;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.GatheringByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * One connection without a socket, for a fuzzer: from bytes through the protocol, the syntax and
 * the codecs to the machines, and back to bytes. Every input meets an empty store. It fails if
 * anything is thrown, or logged as an error: the server answers an exception with an error reply.
 */
public final class RedisFuzzTarget implements AutoCloseable {
  /** Short, so that requests arrive in parts, and time passes between the commands of an input. */
  private static final int PIECE_BYTES = 61;

  private static RedisFuzzTarget ofFuzzer;

  private final TestServer http = new TestServer(TestServer.settings());
  private final Logger log = (Logger) LoggerFactory.getLogger("io.raftwood");
  private final ListAppender<ILoggingEvent> logged = new ListAppender<>();
  private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
  private final RedisContext context;
  private final FuzzInput inputs;
  private InMemoryRedis store;

  RedisFuzzTarget() throws IOException {
    TestBackend backend = new TestBackend((command, options) -> store.execute(command, options));
    context =
        new RedisEndpoint(
                RedisSettings.withoutPorts("127.0.0.1", "1.2.3"),
                http.shared(),
                backend.build(new FakeRedisStore()::bundle),
                backend.pushes(),
                new NodeView(() -> true, () -> false, Set::of, new ExpiryCounts()),
                new PrometheusRegistry())
            .context();
    inputs = new FuzzInput(forms());
    logged.start();
    log.addAppender(logged);
  }

  /** Writes a fuzzer's first corpus into the directory {@code args[0]}. */
  public static void main(String[] args) throws IOException {
    Path corpus = Files.createDirectories(Path.of(args[0]));
    List<Dialogue> all = Dialogue.all();
    for (int i = 0; i < all.size(); i++) {
      Files.writeString(
          corpus.resolve("dialogue-" + i), all.get(i).sent(), StandardCharsets.ISO_8859_1);
    }
    for (int i = 0; i < FuzzInput.SHAPES.size(); i++) {
      Files.write(corpus.resolve("call-" + i), FuzzInput.seed(FuzzInput.SHAPES.get(i), false));
      Files.write(corpus.resolve("script-" + i), FuzzInput.seed(FuzzInput.SHAPES.get(i), true));
    }
  }

  /** Jazzer calls this once. */
  public static void fuzzerInitialize() throws IOException {
    ofFuzzer = new RedisFuzzTarget();
  }

  /** Jazzer calls this for each input. */
  public static void fuzzerTestOneInput(byte[] input) throws IOException, InterruptedException {
    ofFuzzer.run(input);
  }

  private List<CommandSignature> forms() {
    Stream<CommandSignature> own = context.commands().values().stream().map(LocalCommand::form);
    return Stream.concat(CommandTable.forms().stream(), own)
        .sorted(Comparator.comparing(CommandSignature::name))
        .toList();
  }

  /** Plays {@code input}, as {@link FuzzInput} reads it; returns the first 64 KiB of replies. */
  String run(byte[] input) throws IOException, InterruptedException {
    store = new InMemoryRedis();
    logged.list.clear();
    InetSocketAddress address = new InetSocketAddress("127.0.0.1", 1);
    ConnectionUser user = http.shared().access().userOf(address, Optional::empty);
    ConnectionMemory memory = new ConnectionMemory(http.shared(), user);
    Session session =
        new Session(1, address, LocalEndpoint.plain(address), user, memory, tasks::add);
    ReplyWriter replies = new ReplyWriter();
    RequestQueue calls = new RequestQueue(context, session, replies, () -> {});
    RequestReader requests = new RequestReader(memory);
    Client client = new Client();
    byte[] sent = inputs.sent(input);
    try {
      for (int from = 0; from < sent.length && !session.isEnded(); from += PIECE_BYTES) {
        read(
            requests,
            ByteBuffer.wrap(sent, from, Math.min(PIECE_BYTES, sent.length - from)),
            calls);
        reply(calls, replies, client);
        store.pass(1);
      }
    } finally {
      session.subscriptions().clear();
      memory.close();
      calls.untaken().close();
    }
    requireNoError();
    return client.taken.toString();
  }

  private static void read(RequestReader requests, ByteBuffer piece, RequestQueue calls) {
    try {
      for (Optional<Request> next = requests.next(piece);
          next.isPresent();
          next = requests.next(piece)) {
        calls.add(next.get(), System.nanoTime());
      }
    } catch (ProtocolException e) {
      calls.addEnd(e.getMessage(), System.nanoTime());
    }
  }

  private void reply(RequestQueue calls, ReplyWriter replies, Client client)
      throws IOException, InterruptedException {
    while (!calls.isIdle()) {
      if (calls.isReady()) {
        calls.run();
      } else {
        tasks.take().run();
      }
      replies.writeTo(client);
      calls.untaken().count();
    }
  }

  private void requireNoError() {
    for (ILoggingEvent event : logged.list) {
      if (event.getLevel().isGreaterOrEqual(Level.ERROR)) {
        throw new AssertionError(
            "an error was logged",
            event.getThrowableProxy() instanceof ThrowableProxy thrown
                ? thrown.getThrowable()
                : new IllegalStateException(event.getFormattedMessage()));
      }
    }
  }

  @Override
  public void close() {
    log.detachAppender(logged);
    http.close();
  }

  /** Takes all replies. */
  private static final class Client implements GatheringByteChannel {
    private final StringBuilder taken = new StringBuilder();

    @Override
    public int write(ByteBuffer from) {
      int count = from.remaining();
      while (from.hasRemaining() && taken.length() < 1 << 16) {
        taken.append((char) Byte.toUnsignedInt(from.get()));
      }
      from.position(from.limit());
      return count;
    }

    @Override
    public long write(ByteBuffer[] from, int offset, int length) {
      return Stream.of(from).skip(offset).limit(length).mapToLong(this::write).sum();
    }

    @Override
    public long write(ByteBuffer[] from) {
      return write(from, 0, from.length);
    }

    @Override
    public boolean isOpen() {
      return true;
    }

    @Override
    public void close() {}
  }
}
