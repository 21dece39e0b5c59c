package io.raftwood.it.former;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** The files that earlier releases have written, among the resources of this package. */
final class FormerFiles {
  private FormerFiles() {}

  static void unpack(String name, Path target) throws IOException {
    try (ZipInputStream zip = new ZipInputStream(FormerFiles.class.getResourceAsStream(name))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path file = target.resolve(entry.getName());
        if (entry.isDirectory()) {
          Files.createDirectories(file);
        } else {
          Files.createDirectories(file.getParent());
          Files.copy(zip, file);
        }
      }
    }
  }
}
