package io.raftwood.server.redis;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.raftwood.bench.client.RespClient;
import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.user.Role;
import io.raftwood.concurrent.Futures;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.server.client.access.ConnectionUser;
import io.raftwood.server.client.settings.AccessSettings;
import io.raftwood.server.http.TestServer;
import io.raftwood.server.redis.connection.RedisContext;
import io.raftwood.server.redis.resp.ReplyWriter;
import io.raftwood.server.redis.resp.Request;
import io.raftwood.server.redis.resp.RespReply;
import io.raftwood.server.redis.session.ConnectionMemory;
import io.raftwood.server.redis.session.LocalEndpoint;
import io.raftwood.server.redis.session.ParsedRequest;
import io.raftwood.server.redis.session.Session;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;

/** The budget for requests counts an argument once, so none may be copied just to be compared. */
class LongArgumentsTest {
  private static final int LENGTH = 8 << 20;

  /** The long argument stands for the {@code %}. */
  private static final List<String> REQUESTS =
      List.of(
          "%",
          "CLIENT %",
          "MEMORY %",
          "OBJECT % k",
          "SET k v %",
          "LATENCY RESET %",
          "CLIENT KILL %",
          "CLIENT KILL % x",
          "CLIENT KILL ID %",
          "CLIENT KILL ADDR %",
          "CLIENT KILL LADDR %",
          "CLIENT KILL USER %",
          "CLIENT KILL TYPE %",
          "CLIENT KILL SKIPME %",
          "CLIENT SETINFO % é",
          "COMMAND INFO %",
          "COMMAND LIST FILTERBY PATTERN %",
          "AUTH % p",
          "AUTH anna %",
          "HELLO 2 AUTH % p");

  @Test
  void aLongArgumentInPlaceOfAKeywordOrNameIsNotCopied() throws IOException {
    SoftAssertions softly = new SoftAssertions();
    Bytes argument = invalidUtf8(LENGTH);
    AccessSettings users = new AccessSettings(true, 1_000, Optional.empty());
    try (TestRedis server = new TestRedis(TestServer.settings().with(users))) {
      server.http.user("anna", "p", Role.ADMIN);
      for (String request : REQUESTS) {
        // The first time loads classes.
        reply(server, request, invalidUtf8(100_000));
        long before = allocated();
        reply(server, request, argument);
        softly.assertThat(allocated() - before).as(request).isLessThan(LENGTH / 2);
      }
    }
    softly.assertAll();
  }

  @Test
  void theNameOfAMasterComesBackAsItWasSent() throws IOException {
    String name = "\u00ff".repeat(1000);
    try (TestRedis server = new TestRedis(TestServer.settings());
        RespClient client = server.connect()) {
      assertThat(client.ask("SENTINEL", "MASTER", name))
          .startsWith("*16\r\n$4\r\nname\r\n$1000\r\n" + name + "\r\n");
    }
  }

  /** Decoding it doubles its size. */
  private static Bytes invalidUtf8(int length) {
    byte[] bytes = new byte[length];
    Arrays.fill(bytes, (byte) 0xc0);
    return Bytes.wrap(bytes);
  }

  private static long allocated() {
    return ((ThreadMXBean) ManagementFactory.getThreadMXBean()).getCurrentThreadAllocatedBytes();
  }

  /** Does on this thread what an I/O thread does. */
  private static void reply(TestRedis server, String request, Bytes argument) {
    RedisContext context = server.context();
    InetSocketAddress address = new InetSocketAddress("127.0.0.1", 1);
    ConnectionUser user = context.shared().access().userOf(address, Optional::empty);
    user.become(user.find("anna", Bytes.utf8("p")).join().orElseThrow());
    ConnectionMemory memory = new ConnectionMemory(context.shared(), user);
    Session session =
        new Session(0, address, LocalEndpoint.plain(address), user, memory, Runnable::run);
    List<Bytes> arguments =
        Stream.of(request.split(" "))
            .map(arg -> arg.equals("%") ? argument : Bytes.utf8(arg))
            .toList();
    ParsedRequest call =
        ParsedRequest.of(new Request(arguments, Optional.empty(), 0, 0), context.commands(), 0, 0);
    RespReply reply;
    try {
      reply =
          call.own().isPresent()
              ? call.own()
                  .get()
                  .run(session, arguments)
                  .exceptionally(LongArgumentsTest::refusal)
                  .join()
              : out -> out.reply(call.refusal().orElseThrow());
    } catch (RedisSyntaxException e) {
      reply = out -> out.reply(e.reply());
    }
    reply.writeTo(new ReplyWriter());
  }

  private static RespReply refusal(Throwable failure) {
    RedisSyntaxException refused = (RedisSyntaxException) Futures.cause(failure);
    return out -> out.reply(refused.reply());
  }
}
