package io.raftwood.cli.transfer.redis;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.PrintableBytes;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.transfer.source.RedisAddress;
import io.raftwood.cli.transfer.source.SourceOptions;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.syntax.RespCodec;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * The connection to the Redis that is imported. Methods throw {@link CommandFailedException}; those
 * that take a reply throw if it is an error or has the wrong type. Not thread-safe.
 */
public final class RedisSource implements AutoCloseable {
  private final RedisAddress address;
  private final Socket socket = new Socket();
  private Socket outer = socket;
  private RespCodec connection;
  private int selected;

  public RedisSource(RedisAddress address) {
    this.address = address;
  }

  /** Connects, logs in, and chooses the database. */
  public void connect(SourceOptions options, int timeoutSeconds) {
    List<String> login = options.login(address);
    Optional<SSLContext> tls =
        address.encrypted() ? Optional.of(options.encryption()) : Optional.empty();
    try {
      socket.setTcpNoDelay(true);
      socket.setSoTimeout(timeoutSeconds * 1000);
      socket.connect(new InetSocketAddress(address.host(), address.port()), timeoutSeconds * 1000);
      outer = tls.isPresent() ? encrypted(tls.get()) : socket;
      connection = new RespCodec(outer.getInputStream(), outer.getOutputStream());
      // Any reply will do: the password is sent only to a server that speaks RESP.
      RedisReply first = connection.call(List.of(RespCodec.command("PING"))).get(0);
      if (first instanceof RedisReply.Error error && error.code().equals("DENIED")) {
        throw refusal(first);
      }
    } catch (IOException e) {
      String hint = address.encrypted() ? "--from-ca and --from-cert, or redis://" : "rediss://";
      throw new CommandFailedException(
          ExitCode.UNAVAILABLE,
          address
              + " cannot be reached: "
              + reason(e)
              + (socket.isConnected() ? "; does it need " + hint + "?" : ""));
    }
    logIn(login);
    select(address.database());
  }

  /** Sends nothing if {@code database} is selected already: not every server has the command. */
  void select(int database) {
    if (database != selected) {
      text(ask("SELECT", database));
      selected = database;
    }
  }

  private Socket encrypted(SSLContext context) throws IOException {
    SSLSocket secure =
        (SSLSocket)
            context.getSocketFactory().createSocket(socket, address.host(), address.port(), true);
    SSLParameters parameters = secure.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    secure.setSSLParameters(parameters);
    return secure;
  }

  private void logIn(List<String> login) {
    Object[] arguments = Stream.concat(Stream.of("AUTH"), login.stream()).toArray();
    if (!login.isEmpty() && !ask(arguments).equals(RedisReply.OK)) {
      // Omits the server's error message, which may quote the password.
      throw failure("rejected the login: the user or password is wrong, or it requires none");
    }
  }

  public RedisAddress address() {
    return address;
  }

  /** The connection, for what is not a request with a reply. */
  public Socket socket() {
    return outer;
  }

  /** Whether bytes have arrived. A TLS socket counts only those that it has decrypted. */
  public boolean hasInput() throws IOException {
    return outer.getInputStream().available() > 0 || socket.getInputStream().available() > 0;
  }

  RedisReply ask(Object... arguments) {
    return pipeline(List.of(RespCodec.command(arguments))).next();
  }

  Iterator<RedisReply> pipeline(List<List<Bytes>> calls) {
    try {
      return connection.call(calls).iterator();
    } catch (IOException e) {
      throw failure("stopped responding: " + reason(e));
    }
  }

  /** Probes for {@code command}, which must require arguments. Forks make versions unreliable. */
  boolean knows(String command) {
    return !(ask(command) instanceof RedisReply.Error error
        && error.message().startsWith("unknown command"));
  }

  String text(RedisReply reply) {
    return reply instanceof RedisReply.Status status ? status.text() : bytes(reply).toUtf8();
  }

  Bytes bytes(RedisReply reply) {
    return as(RedisReply.Bulk.class, reply).value();
  }

  long number(RedisReply reply) {
    return as(RedisReply.Number.class, reply).number();
  }

  List<RedisReply> parts(RedisReply reply) {
    return as(RedisReply.Array.class, reply).replies();
  }

  private <T> T as(Class<T> kind, RedisReply reply) {
    if (!kind.isInstance(reply)) {
      throw refusal(reply);
    }
    return kind.cast(reply);
  }

  private CommandFailedException refusal(RedisReply reply) {
    if (!(reply instanceof RedisReply.Error error)) {
      return failure("does not speak the Redis protocol");
    }
    return error.code().equals("NOAUTH")
        ? failure("requires a password: " + SourceOptions.PASSWORD_ADVICE)
        : failure("answers: " + PrintableBytes.escaped(error.code() + " " + error.message()));
  }

  /** A failure whose message is this server's address followed by {@code what}. */
  public CommandFailedException failure(String what) {
    return new CommandFailedException(ExitCode.FAILED, address + " " + what);
  }

  private static String reason(IOException e) {
    if (e instanceof UnknownHostException) {
      return "no such host";
    }
    return e instanceof EOFException ? "it has closed the connection" : e.getMessage();
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      // The import writes nothing to the source, so nothing is lost.
    }
  }
}
