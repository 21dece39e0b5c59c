package io.raftwood.bench.torture.machine;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Compiles the C sources among this package's resources. */
final class SharedLibrary {
  private SharedLibrary() {}

  /** Compiles {@code name}.c into {@code directory}; returns the library. */
  static Path compile(String name, Path directory) throws IOException {
    Path source = directory.resolve(name + ".c");
    Path library = directory.resolve(name + ".so").toAbsolutePath();
    try (InputStream text = SharedLibrary.class.getResourceAsStream(name + ".c")) {
      Files.write(source, text.readAllBytes());
    }
    List<String> compiler =
        List.of(
            "cc", "-O2", "-shared", "-fPIC", "-o", library.toString(), source.toString(), "-ldl");
    try {
      SystemCommand.run(compiler, "");
    } catch (IOException e) {
      throw new IOException("no C compiler; install gcc and libc6-dev (" + e.getMessage() + ")", e);
    }
    return library;
  }
}
