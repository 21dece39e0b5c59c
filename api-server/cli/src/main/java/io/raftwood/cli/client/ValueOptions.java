package io.raftwood.cli.client;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.IoErrors;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The option that reads a value from a file instead of an argument. */
public final class ValueOptions {
  /** The help of the argument that {@code --file} replaces. */
  public static final String HELP = "Give - to read it from standard input.";

  @Option(
      names = {"-f", "--file"},
      paramLabel = "FILE",
      description = "Read the value from this file, byte for byte.")
  private Optional<Path> file = Optional.empty();

  public boolean hasFile() {
    return file.isPresent();
  }

  /**
   * The value: {@code argument}, of which {@code -} means standard input, or the file's content.
   *
   * @param bytesMax the most bytes that can be stored
   * @return 0..{@code bytesMax} bytes
   * @throws CommandFailedException when there is none, or it cannot be read or stored
   */
  public Bytes value(
      Optional<String> argument, RequestFlags options, InputStream in, int bytesMax) {
    if (file.isPresent() == argument.isPresent()) {
      throw CommandFailedException.usage(
          file.isPresent()
              ? "give either a value or --file, not both"
              : "a value is missing: give it as an argument, with --file FILE, or as - to"
                  + " read standard input");
    }
    if (file.isPresent()) {
      return content(file.get(), bytesMax);
    }
    return argument.get().equals("-") ? all(in, "-", bytesMax) : options.anyBytes(argument.get());
  }

  private static Bytes content(Path file, int bytesMax) {
    try (InputStream in = Files.newInputStream(file)) {
      return all(in, file.toString(), bytesMax);
    } catch (IOException e) {
      throw unreadable(file.toString(), e);
    }
  }

  private static Bytes all(InputStream in, String name, int bytesMax) {
    try {
      byte[] bytes = in.readNBytes(bytesMax + 1);
      if (bytes.length > bytesMax) {
        throw new CommandFailedException(
            ExitCode.FAILED, "the value has more than " + bytesMax + " bytes: store it in parts");
      }
      return Bytes.wrap(bytes);
    } catch (IOException e) {
      throw unreadable(name, e);
    }
  }

  private static CommandFailedException unreadable(String name, IOException e) {
    return new CommandFailedException(
        ExitCode.FAILED, "cannot read the value from " + name + ": " + IoErrors.reason(e));
  }
}
