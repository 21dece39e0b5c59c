package io.raftwood.redis.machine.string;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.object.FoundKey;
import io.raftwood.memory.MemoryMeter;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.machine.command.FoundNames;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.CommandSignature;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** {@code LCS}: the longest common subsequence of two strings, by dynamic programming. */
public final class LcsCommand {
  public static final List<CommandSpec> ALL =
      List.of(CommandSpec.of(new CommandSignature("lcs", -3, false, 1, 2, 1), LcsCommand::run));

  /** Redis' default limit on the table's cells. Here a cell takes one bit, and one step of work. */
  private static final long CELLS_MAX = 1L << 27;

  private static final RedisReply.Error TOO_LARGE =
      RedisReply.Error.of(
          "Insufficient memory, transient memory for LCS exceeds proto-max-bulk-len");

  private final byte[] first;
  private final byte[] second;

  /** The table has a column for each byte of the shorter string, so that one row is small. */
  private final boolean firstIsShorter;

  /** For each pair of prefixes with different last bytes: whether to drop that of the first. */
  private final long[] dropsFirst;

  /** Bytes that are adjacent in both strings, and their first indexes there. */
  private record Match(int inFirst, int inSecond, int length) {}

  private LcsCommand(Bytes first, Bytes second) {
    this.first = first.unsafeArray();
    this.second = second.unsafeArray();
    this.firstIsShorter = first.length() < second.length();
    this.dropsFirst = new long[first.length() * second.length() / Long.SIZE + 1];
  }

  /** {@code key key [LEN] [IDX] [MINMATCHLEN length] [WITHMATCHLEN]}. */
  private static RedisReply run(CommandContext context, Arguments arguments) {
    Bytes first = string(context, arguments.key());
    Bytes second = string(context, arguments.key());
    Set<String> options = new HashSet<>();
    long shortest = 0;
    while (arguments.hasNext()) {
      String option = arguments.option();
      switch (option) {
        case "len", "idx", "withmatchlen" -> options.add(option);
        case "minmatchlen" -> shortest = arguments.number();
        default -> throw arguments.syntaxError();
      }
    }
    if (options.containsAll(Set.of("len", "idx"))) {
      throw RedisSyntaxException.of(
          "If you want both the length and indexes, please just use IDX.");
    }
    long cells = (first.length() + 1L) * (second.length() + 1L);
    if (cells > CELLS_MAX) {
      return TOO_LARGE;
    }
    context.account().steps(cells);
    // A bit for each cell, and a row of lengths.
    MemoryMeter.use(cells / Byte.SIZE + (long) Integer.BYTES * (first.length() + second.length()));
    return new LcsCommand(first, second).reply(options, shortest);
  }

  private static Bytes string(CommandContext context, Bytes key) {
    FoundNames.Name name = context.found().find(key);
    if (name.object().isPresent()) {
      throw RedisSyntaxException.of("The specified keys must contain string values");
    }
    return name.key().map(FoundKey::value).orElse(Bytes.EMPTY);
  }

  private RedisReply reply(Set<String> options, long shortest) {
    int length = firstIsShorter ? fill(second, first) : fill(first, second);
    if (options.contains("len")) {
      return new RedisReply.Number(length);
    }
    if (!options.contains("idx")) {
      byte[] common = new byte[length];
      for (Match match : matches()) {
        length -= match.length();
        System.arraycopy(first, match.inFirst(), common, length, match.length());
      }
      return new RedisReply.Bulk(Bytes.wrap(common));
    }
    List<RedisReply> matches =
        matches().stream()
            .filter(match -> match.length() >= shortest)
            .map(match -> reply(match, options.contains("withmatchlen")))
            .toList();
    return new RedisReply.Shaped(
        RedisReply.Shape.MAP,
        List.of(
            new RedisReply.Bulk(Bytes.utf8("matches")),
            new RedisReply.Array(matches),
            new RedisReply.Bulk(Bytes.utf8("len")),
            new RedisReply.Number(length)));
  }

  private static RedisReply reply(Match match, boolean withLength) {
    List<RedisReply> parts =
        List.of(
            range(match.inFirst(), match.length()),
            range(match.inSecond(), match.length()),
            new RedisReply.Number(match.length()));
    return new RedisReply.Array(withLength ? parts : parts.subList(0, 2));
  }

  private static RedisReply range(int start, int length) {
    return new RedisReply.Array(
        List.of(new RedisReply.Number(start), new RedisReply.Number(start + length - 1L)));
  }

  /** Fills {@link #dropsFirst}, and returns the length. On a tie the second string is shortened. */
  private int fill(byte[] rows, byte[] columns) {
    int[] lengths = new int[columns.length];
    int cell = 0;
    int left = 0;
    for (byte ofRow : rows) {
      int diagonal = 0;
      left = 0;
      for (int column = 0; column < columns.length; column++, cell++) {
        int above = lengths[column];
        // The sign of a difference, since a branch here could not be predicted.
        int drop = (firstIsShorter ? above - left : left - above) >>> 31;
        dropsFirst[cell / Long.SIZE] |= (long) drop << (cell % Long.SIZE);
        left = ofRow == columns[column] ? diagonal + 1 : Math.max(above, left);
        lengths[column] = left;
        diagonal = above;
      }
    }
    return left;
  }

  /** The matches, from the ends of the strings to their beginnings. */
  private List<Match> matches() {
    List<Match> matches = new ArrayList<>();
    int i = first.length - 1;
    int j = second.length - 1;
    while (i >= 0 && j >= 0) {
      int length = 0;
      while (length <= Math.min(i, j) && first[i - length] == second[j - length]) {
        length++;
      }
      int cell = firstIsShorter ? j * first.length + i : i * second.length + j;
      if (length > 0) {
        i -= length;
        j -= length;
        matches.add(new Match(i + 1, j + 1, length));
      } else if (((dropsFirst[cell / Long.SIZE] >> (cell % Long.SIZE)) & 1) != 0) {
        i--;
      } else {
        j--;
      }
    }
    return matches;
  }
}
