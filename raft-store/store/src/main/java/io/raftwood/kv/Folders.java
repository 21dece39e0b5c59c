package io.raftwood.kv;

import io.raftwood.bytes.Bytes;
import java.util.Arrays;
import java.util.Optional;

/**
 * The grouping of names into folders: all names that are equal up to a separator form one folder. A
 * folder's name is their common beginning, with the separator.
 *
 * @param start how many bytes of each name belong to the levels above, and are not searched
 * @param separator 1..{@link #SEPARATOR_BYTES_MAX} bytes
 */
public record Folders(int start, Bytes separator) {
  /** Small, because the separator is compared at every offset of each name. */
  public static final int SEPARATOR_BYTES_MAX = 16;

  /** The folder in which {@code name} lies, if any. Of a folder's name it is that folder. */
  public Optional<Bytes> of(Bytes name) {
    byte[] sought = separator.unsafeArray();
    for (int at = start; at <= name.length() - sought.length; at++) {
      int end = at + sought.length;
      if (Arrays.equals(name.unsafeArray(), at, end, sought, 0, sought.length)) {
        return Optional.of(name.slice(0, end));
      }
    }
    return Optional.empty();
  }

  /** What is left of {@code names} behind {@code last}, a record or a whole folder. */
  public NameRange behind(NameRange names, Bytes last) {
    if (of(last).isEmpty()) {
      return names.behind(last, false);
    }
    return last.behindPrefix()
        .map(next -> new NameRange(next, names.to()))
        .orElseGet(() -> new NameRange(last, Optional.of(last)));
  }
}
