package io.raftwood.cli.transfer.hustdb;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.CredentialOptions;
import io.raftwood.cli.client.Encryption;
import io.raftwood.cli.client.Identity;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordKind;
import java.net.HttpURLConnection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** hustdb's front end. Methods throw {@link CommandFailedException}. Thread-safe. */
record FrontEnd(HustdbHttp http, Routing routing) {
  /** The front end takes a request line of 4 KiB. */
  private static final int QUERY_BYTES_MAX = 3900;

  /** The first of {@code addresses} that responds. */
  static FrontEnd first(
      List<String> addresses, Identity login, Duration timeout, String loginOptions) {
    for (String address : addresses) {
      if (!address.matches("[^/?#@\\s]+:[0-9]{1,5}")
          || Integer.parseInt(address.substring(address.lastIndexOf(':') + 1)) > 0xffff) {
        throw CommandFailedException.usage(
            "'" + address + "' is not the HOST:PORT of hustdb's front end");
      }
    }
    for (int i = 0; ; i++) {
      HustdbHttp http = new HustdbHttp(addresses.get(i), login, timeout, loginOptions);
      try {
        return new FrontEnd(http, new Routing(http.text("/get_table")));
      } catch (CommandFailedException e) {
        if (e.exitCode() != ExitCode.UNAVAILABLE || i == addresses.size() - 1) {
          throw e;
        }
      }
    }
  }

  static Identity login(String user, String option, Path passwordFile) {
    String header =
        CredentialOptions.header(user, CredentialOptions.firstLine(option, passwordFile));
    return new Identity(Optional.of(header), Encryption.none());
  }

  /**
   * The front end answers 404 whether a record is missing or its nodes are, so this has to tell.
   */
  void requireNodesUp() {
    int peers = Integer.parseInt(http.text("/peer_count").strip());
    // Its list may have nodes that the table does not use.
    long up =
        IntStream.range(0, peers)
            .filter(peer -> http.send("/file_count?peer=" + peer, Bytes.EMPTY).isOk())
            .count();
    if (up < routing.nodes().size()) {
      throw new CommandFailedException(
          ExitCode.UNAVAILABLE,
          "only " + up + " of hustdb's nodes respond: start all, and run the command again");
    }
  }

  /** One spelling for each pair of masters to which one of the set {@code spellings} leads. */
  List<Spelling> spellings(RecordId id, int spellings) {
    return routing.mastersOf(id).values().stream()
        .flatMap(same -> Spelling.in(same & spellings).stream().limit(1))
        .toList();
  }

  /** Why the front end cannot take the name of {@code id}, if it cannot. */
  static Optional<String> objection(RecordId id, List<Spelling> spellings) {
    if (spellings.isEmpty()) {
      return Optional.of("it was taken with --any-node, from where the front end does not reach");
    }
    if (!id.table().toUtf8().matches("[0-9A-Za-z_:.]*")) {
      return Optional.of("hustdb allows no such name of a table");
    }
    if (id.kind() != RecordKind.SET_MEMBER && Requests.isCut(id.name())) {
      return Optional.of("hustdb cuts a name after a question mark");
    }
    boolean fits =
        !id.name().isEmpty()
            && member(id).length() < KvLimits.MEMBER_BYTES_MAX
            && spellings.stream()
                .allMatch(one -> Bytes.utf8(Requests.query(id, one)).length() <= QUERY_BYTES_MAX);
    return fits ? Optional.empty() : Optional.of("the name is empty, or too long for hustdb");
  }

  /** The body that names {@code id}. hustdb decodes that of a sorted set, but not that of a set. */
  private static Bytes member(RecordId id) {
    return switch (id.kind()) {
      case KEY, HASH_FIELD -> Bytes.EMPTY;
      case SET_MEMBER -> id.name();
      case SORTED_SET_MEMBER -> Bytes.utf8(Spelling.PLAIN.of(id.name()));
    };
  }

  /**
   * The version of {@code id}; 0 if there is none. {@code exist} would find an expired copy first.
   */
  long version(RecordId id, Spelling spelling) {
    String path = List.of("/get", "/hget", "/sismember", "/zscore").get(id.kind().number());
    HustdbHttp.Response found = http.send(path + Requests.query(id, spelling), member(id));
    if (!found.isOk() && found.status() != HttpURLConnection.HTTP_NOT_FOUND) {
      throw http.unexpected(path, found.status());
    }
    return found.isOk() ? found.version() : 0;
  }

  /** Whether the record is gone. A delete that only one master has needed is answered with 404. */
  boolean delete(RecordId id, Spelling spelling) {
    String path = List.of("/del", "/hdel", "/srem", "/zrem").get(id.kind().number());
    HustdbHttp.Response done = http.send(path + Requests.query(id, spelling), member(id));
    return done.isOk() ? !done.partial() : version(id, spelling) == 0;
  }

  /** Whether both masters have taken it. {@code ttlSeconds} is 0 for no expiry. */
  boolean write(RecordId id, Spelling spelling, Bytes value, long ttlSeconds) {
    String query = Requests.query(id, spelling) + "&ttl=" + ttlSeconds;
    HustdbHttp.Response done =
        switch (id.kind()) {
          case KEY -> http.send("/put" + query, value);
          case HASH_FIELD -> http.send("/hset" + query, value);
          case SET_MEMBER -> http.send("/sadd" + query, member(id));
          case SORTED_SET_MEMBER ->
              http.send("/zadd" + query + "&score=" + new ByteReader(value).u64(), member(id));
        };
    return done.isOk() && !done.partial();
  }
}
