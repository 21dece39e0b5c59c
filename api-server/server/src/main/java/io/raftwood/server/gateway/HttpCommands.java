package io.raftwood.server.gateway;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.user.Role;
import io.raftwood.kv.KvLimits;
import io.raftwood.memory.ByteBudget;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction.Watched;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.client.settings.HustdbDialect;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.IdempotencyKey;
import io.raftwood.server.http.call.RequestParameters;
import io.raftwood.server.http.redis.RedisKeysHandler;
import io.raftwood.server.redis.resp.ProtocolException;
import io.raftwood.server.redis.resp.Request;
import io.raftwood.server.redis.resp.RequestReader;
import io.raftwood.server.redis.session.ConnectionMemory;
import io.raftwood.server.redis.session.Session;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * A {@code POST /redis} request. All of it is checked before the first command runs. Methods throw
 * {@link RequestRefusedException}.
 *
 * @param revision that the key of the first command, a {@code WATCH}, is expected to have
 */
public record HttpCommands(int database, boolean readOnly, OptionalLong revision, Bytes body) {
  public static final int COMMANDS_MAX = 1000;

  private static final RequestParameters PARAMETERS = new RequestParameters(HustdbDialect.DEFAULT);
  private static final Set<String> NAMES = Set.of("db", "readonly", "revision");

  static HttpCommands of(ApiExchange call) {
    // A safeguard that is misspelled, or that these commands lack, must not be ignored.
    for (String pair : call.query().toString().split("&", -1)) {
      String[] parts = pair.split("=", 2);
      boolean known = NAMES.contains(parts[0]);
      if (!pair.isEmpty() && (!known || parts.length == 1 || parts[1].isEmpty())) {
        throw malformed(known ? parts[0] : "query");
      }
    }
    if (call.header(IdempotencyKey.HEADER).isPresent()) {
      throw malformed(IdempotencyKey.HEADER);
    }
    return new HttpCommands(
        RedisKeysHandler.database(call, call.query()),
        PARAMETERS.flag(call.query(), "readonly", false),
        PARAMETERS.signed64(call.query(), "revision"),
        call.body());
  }

  /** Parses the body, whose memory {@code session} then holds, and makes the session ready. */
  List<Request> prepare(Session session) {
    List<Request> requests = parse(session.memory());
    session.select(database);
    if (revision.isPresent()) {
      List<Bytes> first = requests.get(0).arguments();
      if (revision.getAsLong() < 0 || !watchesOneKey(first)) {
        throw malformed("revision");
      }
      if (!session.user().may(Role.READ)) {
        throw new RequestRefusedException(Outcome.FORBIDDEN, Role.READ.token());
      }
      // The WATCH command itself then finds its key already watched.
      require(
          session.transaction().watch(new Watched(database, first.get(1)), revision.getAsLong()));
    }
    return requests;
  }

  private static boolean watchesOneKey(List<Bytes> arguments) {
    return arguments.size() == 2
        && Arguments.lower(arguments.get(0)).equals("watch")
        && !arguments.get(1).isEmpty()
        && arguments.get(1).length() <= KvLimits.KEY_BYTES_MAX;
  }

  private List<Request> parse(ConnectionMemory memory) {
    RequestReader reader = new RequestReader(memory);
    List<Request> requests = new ArrayList<>();
    long bytes = 0;
    // The last line needs no line end.
    for (byte[] part : List.of(body.unsafeArray(), new byte[] {'\n'})) {
      ByteBuffer input = ByteBuffer.wrap(part);
      for (var next = next(reader, input); next.isPresent(); next = next(reader, input)) {
        Request request = next.get();
        require(request.refusal());
        bytes += request.bytes();
        if (requests.size() == COMMANDS_MAX) {
          throw new RequestRefusedException(Outcome.TOO_LONG, "body");
        }
        // Unlike on a socket, all small requests are queued at once.
        if (request.granted() == 0 && bytes > ByteBudget.SHORT_BYTES) {
          require(memory.take(request.bytes(), bytes));
          request =
              new Request(request.arguments(), request.refusal(), request.bytes(), request.bytes());
        }
        requests.add(request);
      }
    }
    if (requests.isEmpty() || !reader.isBetweenRequests()) {
      throw malformed("body");
    }
    return requests;
  }

  private static Optional<Request> next(RequestReader reader, ByteBuffer input) {
    try {
      return reader.next(input);
    } catch (ProtocolException e) {
      throw malformed("body");
    }
  }

  /** A lack of memory is temporary; an oversized request is not. */
  private static void require(Optional<RedisReply.Error> refusal) {
    if (refusal.isPresent()) {
      boolean passing = refusal.get().code().equals("TRYAGAIN");
      throw new RequestRefusedException(passing ? Outcome.OVERLOADED : Outcome.TOO_LONG, "body");
    }
  }

  private static RequestRefusedException malformed(String name) {
    return new RequestRefusedException(Outcome.MALFORMED_PARAMETER, name);
  }
}
