package io.raftwood.cli.transfer.follow.changes;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.Footprint;
import io.raftwood.redis.GlobPattern;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.machine.CommandTable;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.slot.DatabaseKey;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Parses the replication stream into changes. Not thread-safe. */
final class ChangeReader {
  /** What changes no key. Messages are for the source's subscribers. */
  private static final Set<String> IGNORED =
      Set.of("ping", "replconf", "publish", "spublish", "script");

  private final DataInputStream in;
  private final FollowScope scope;
  private long offset;
  private int database;

  ChangeReader(InputStream stream, StreamPosition start, FollowScope scope) {
    this.in = new DataInputStream(new BufferedInputStream(stream, 1 << 16));
    this.scope = scope;
    this.offset = start.offset();
    this.database = start.database();
  }

  /** Valid after {@link #next} has returned. */
  StreamPosition position() {
    return new StreamPosition(offset, database);
  }

  /**
   * The next command or whole transaction.
   *
   * @throws java.io.EOFException if not all of it has arrived
   * @throws CommandFailedException if the cluster cannot apply it
   */
  SourceChange next() throws IOException {
    long limit = offset + ClusterCalls.REQUEST_BYTES_MAX;
    List<SourceChange.Write> writes = new ArrayList<>();
    Set<Integer> flushed = new HashSet<>();
    List<List<Bytes>> functions = new ArrayList<>();
    String name = "";
    boolean open = false;
    do {
      List<Bytes> command = command(limit);
      String verb = Arguments.lower(command.get(0));
      if (writes.isEmpty()) {
        name = (open ? "the transaction with " : "") + SourceChange.nameOf(command);
      }
      switch (verb) {
        case "multi", "exec" -> open = verb.equals("multi");
        case "select" -> database = (int) Arguments.number(command.get(1));
        case "function" -> functions.add(command);
        case "flushall" -> flushed.addAll(scope.databases().values());
        case "flushdb" ->
            Optional.ofNullable(scope.databases().get(database)).ifPresent(flushed::add);
        default -> writes.addAll(writesOf(verb, command));
      }
    } while (open);
    if (!flushed.isEmpty() && !writes.isEmpty()) {
      throw SourceChange.refusal(name, "", "it has both a flush and other writes");
    }
    return new SourceChange(offset, name, writes, flushed, functions);
  }

  private List<SourceChange.Write> writesOf(String verb, List<Bytes> command) {
    try {
      if (IGNORED.contains(verb) || !isFollowed(verb, command)) {
        return List.of();
      }
      List<List<Bytes>> rewritten =
          verb.startsWith("json.")
              ? new JsonRewriter(scope.json().get()).rewrite(verb, command)
              : CommandRewriter.rewrite(verb, command);
      return rewritten.stream().flatMap(one -> writeOf(one).stream()).toList();
    } catch (RedisSyntaxException e) {
      throw SourceChange.refusal(SourceChange.nameOf(command), "", e.reply().message());
    }
  }

  private boolean isFollowed(String verb, List<Bytes> command) {
    if (verb.equals("swapdb")) {
      return follows(command.get(1)) || follows(command.get(2));
    }
    boolean ofOneKey = verb.contains(".") && !verb.equals("json.mset") && command.size() > 1;
    if (ofOneKey && !scope.pattern().matches(command.get(1))) {
      // A module's command, on a key that was excluded.
      return false;
    }
    boolean followed = scope.databases().containsKey(database);
    if (!followed && scope.hasAllDatabases()) {
      throw RedisSyntaxException.of("Raftwood has no database " + database);
    }
    for (int at : Footprint.databasePositions(CommandTable.flags(command), command)) {
      if (follows(command.get(at)) != followed) {
        throw RedisSyntaxException.of("only one of its databases is followed");
      }
    }
    return followed;
  }

  private boolean follows(Bytes number) {
    return scope.databases().containsKey((int) Arguments.number(number));
  }

  private Optional<SourceChange.Write> writeOf(List<Bytes> rewritten) {
    List<Bytes> command = new ArrayList<>(rewritten);
    for (int at : Footprint.databasePositions(CommandTable.flags(command), command)) {
      command.set(
          at,
          Bytes.utf8(scope.databases().get((int) Arguments.number(command.get(at))).toString()));
    }
    int target = scope.databases().get(database);
    List<Bytes> known = CommandRewriter.withSameKeys(command);
    RedisCommand parsed =
        CommandTable.parse(known.get(0).toUtf8(), known, target)
            .orElseThrow(() -> RedisSyntaxException.of("Raftwood does not have this command"));
    List<DatabaseKey> keys = Footprint.of(parsed).keys();
    long matching = keys.stream().filter(key -> scope.pattern().matches(key.name())).count();
    boolean undeclared =
        parsed.has(CommandFlag.UNDECLARED_KEYS)
            && command.stream().anyMatch(one -> one.toUtf8().contains("*"));
    if (matching > 0
        && (matching < keys.size() || undeclared && !scope.pattern().equals(GlobPattern.ALL))) {
      throw RedisSyntaxException.of("it also uses keys outside --match");
    }
    return matching == 0
        ? Optional.empty()
        : Optional.of(new SourceChange.Write(target, command, keys));
  }

  private List<Bytes> command(long limit) throws IOException {
    List<Bytes> command = new ArrayList<>();
    for (long left = length('*'); left > 0; left--) {
      long length = length('$');
      offset += length + 2;
      if (offset > limit) {
        String name = command.isEmpty() ? "a transaction" : SourceChange.nameOf(command);
        throw SourceChange.refusal(name, "", "it, or its transaction, is larger than 32 MiB");
      }
      byte[] argument = new byte[(int) length];
      in.readFully(argument);
      require(in.readByte() == '\r' && in.readByte() == '\n');
      command.add(Bytes.wrap(argument));
    }
    require(!command.isEmpty());
    return command;
  }

  private long length(char type) throws IOException {
    require(in.readByte() == type);
    long length = 0;
    for (int next = in.readByte(); next != '\r'; next = in.readByte()) {
      require(next >= '0' && next <= '9' && length <= Integer.MAX_VALUE);
      length = 10 * length + next - '0';
      offset++;
    }
    require(in.readByte() == '\n');
    offset += 3;
    return length;
  }

  private void require(boolean valid) throws IOException {
    if (!valid) {
      throw new IOException("the replication stream is damaged at offset " + offset);
    }
  }
}
