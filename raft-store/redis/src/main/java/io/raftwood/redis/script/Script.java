package io.raftwood.redis.script;

import io.raftwood.bytes.Bytes;
import io.raftwood.lua.Chunk;
import io.raftwood.lua.LuaError;
import io.raftwood.lua.Values;
import io.raftwood.redis.RedisSyntaxException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;

/**
 * A compiled script or library. Immutable.
 *
 * @param sha the SHA-1 of its text, by which clients name it
 * @param access what its shebang line declares
 */
public record Script(Bytes sha, Chunk chunk, Access access) {
  public static final int MAX_BYTES = Chunk.MAX_SOURCE_BYTES;

  private static final String FLAGS_OPTION = "flags=";
  static final String NO_WRITES = "no-writes";

  /**
   * Only {@code no-writes} has an effect; the others concern states that a node does not have. The
   * order is part of the format.
   */
  static final List<String> FLAGS =
      List.of(NO_WRITES, "allow-oom", "allow-stale", "no-cluster", "allow-cross-slot-keys");

  /** Whether a script says that it writes. */
  public enum Access {
    /** No shebang line. */
    UNDECLARED,
    /** A shebang line without the flag {@code no-writes}. */
    WRITES,
    /** A shebang line with the flag {@code no-writes}. */
    READ_ONLY
  }

  /** The SHA-1 of {@code text}, 20 bytes. */
  public static Bytes sha1(Bytes text) {
    try {
      return Bytes.wrap(MessageDigest.getInstance("SHA-1").digest(text.unsafeArray()));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-1", e);
    }
  }

  /**
   * Compiles {@code text}, whose SHA-1 is {@code sha}.
   *
   * @throws RedisSyntaxException when it is no valid script
   */
  static Script compile(Bytes sha, Bytes text) {
    String source = Values.string(text.unsafeArray());
    Access access = Access.UNDECLARED;
    if (source.startsWith("#!")) {
      int end = source.indexOf('\n');
      if (end < 0) {
        throw invalid("Invalid script shebang");
      }
      access = shebang(source.substring(0, end));
      // The line break stays, so that errors have the right line numbers.
      source = source.substring(end);
    }
    try {
      return new Script(sha, Chunk.compile(source, "@user_script"), access);
    } catch (LuaError e) {
      throw invalid("Error compiling script (new function): " + e.value());
    }
  }

  private static Access shebang(String line) {
    List<String> parts = List.of(line.split("\\s+", 0));
    if (!parts.get(0).equals("#!lua")) {
      throw invalid("Unexpected engine in script shebang: " + parts.get(0));
    }
    boolean readOnly = false;
    for (String option : parts.subList(1, parts.size())) {
      if (!option.startsWith(FLAGS_OPTION)) {
        throw invalid("Unknown lua shebang option: " + option);
      }
      String flags = option.substring(FLAGS_OPTION.length());
      for (String flag : flags.isEmpty() ? new String[0] : flags.split(",", -1)) {
        if (!FLAGS.contains(flag)) {
          throw invalid("Unexpected flag in script shebang: " + flag);
        }
        readOnly |= flag.equals(NO_WRITES);
      }
    }
    return readOnly ? Access.READ_ONLY : Access.WRITES;
  }

  /** The message may quote the script, and has to fit the result of a plain command. */
  static RedisSyntaxException invalid(String message) {
    return new RedisSyntaxException(LuaToReply.error(LuaToReply.line("ERR " + message)));
  }
}
