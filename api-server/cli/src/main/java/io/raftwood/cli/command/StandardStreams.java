package io.raftwood.cli.command;

import java.io.BufferedInputStream;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;

/**
 * A command's standard streams. The caller owns them: nothing here closes them.
 *
 * @param in standard input
 * @param out standard output, unbuffered
 * @param terminal whether {@code out} is a terminal; called at most once for each command
 * @param errTerminal whether standard error is a terminal
 * @param several whether other results follow in {@code out}, so that a value needs a line end
 */
public record StandardStreams(
    InputStream in,
    OutputStream out,
    BooleanSupplier terminal,
    BooleanSupplier errTerminal,
    boolean several) {
  /** Streams for a single command, whose result is the only one. */
  public StandardStreams(
      InputStream in, OutputStream out, BooleanSupplier terminal, BooleanSupplier errTerminal) {
    this(in, out, terminal, errTerminal, false);
  }

  public static StandardStreams ofProcess() {
    return new StandardStreams(
        // FileInputStream.readAllBytes queries the file position, which fails on a pipe.
        new BufferedInputStream(new FileInputStream(FileDescriptor.in)),
        new FileOutputStream(FileDescriptor.out),
        () -> isTerminal(1),
        () -> isTerminal(2));
  }

  /** Uses /proc: the JDK tells only if input and output are both terminals, and only before 22. */
  private static boolean isTerminal(int descriptor) {
    Path link = Path.of("/proc/self/fd/" + descriptor);
    if (!Files.isSymbolicLink(link)) {
      return System.console() != null;
    }
    try {
      Path target = Files.readSymbolicLink(link);
      return target.startsWith("/dev/pts")
          || target.toString().startsWith("/dev/tty")
          || target.toString().equals("/dev/console");
    } catch (IOException e) {
      return false;
    }
  }
}
