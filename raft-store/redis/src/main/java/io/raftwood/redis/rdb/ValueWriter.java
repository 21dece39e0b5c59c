package io.raftwood.redis.rdb;

import io.raftwood.kv.redis.ObjectType;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Encodes one object from its elements, in the order of a backup. RDB has counts before what they
 * count, so nothing is written until all are known. Nothing is compressed.
 */
sealed interface ValueWriter extends AutoCloseable
    permits CollectionWriter, HashWriter, StreamWriter, ModuleValues.Writer {
  static ValueWriter of(ObjectType type, RdbVersion version, Optional<Path> spoolDirectory) {
    return switch (type) {
      case HASH -> new HashWriter(version, new Spool(spoolDirectory));
      case SET -> CollectionWriter.ofSet(new Spool(spoolDirectory));
      case SORTED_SET -> CollectionWriter.ofSortedSet(new Spool(spoolDirectory));
      case LIST -> CollectionWriter.ofList(new Spool(spoolDirectory));
      case STREAM -> new StreamWriter(version, spoolDirectory);
      case JSON, BLOOM -> new ModuleValues.Writer(type, new Spool(spoolDirectory));
    };
  }

  void add(RdbElement element);

  /** The byte that names the encoding, once all elements are added. */
  int encoding();

  void writeTo(RdbOutput out);

  /** Whether only servers that are as old, or as new, as the version can read what was written. */
  default boolean isDisputed() {
    return false;
  }

  @Override
  void close();
}
