package io.raftwood.document;

import io.raftwood.memory.MemoryMeter;
import java.util.Arrays;
import java.util.function.LongConsumer;

/**
 * Finds the names that an object repeats, while {@link JsonParser} writes it. It sorts offsets,
 * which takes less memory than a set, and which no choice of names can make slow.
 */
final class DuplicateMembers {
  private static final int STEPS_PER_COMPARISON = 2;

  private final byte[] text;
  private final LongConsumer steps;

  /** Where the members of all open objects begin. */
  private int[] starts = new int[16];

  private int count;

  DuplicateMembers(byte[] text, LongConsumer steps) {
    this.text = text;
    this.steps = steps;
  }

  int count() {
    return count;
  }

  void add(int start) {
    if (count == starts.length) {
      // With the two copies of a sort.
      MemoryMeter.use(3L * Integer.BYTES * count);
      starts = Arrays.copyOf(starts, 2 * count);
    }
    starts[count++] = start;
  }

  /**
   * Keeps the last member of each name, of those from number {@code first} on. They end at {@code
   * end}; returns where they end afterwards.
   */
  int endObject(int first, int end) {
    int last = count;
    count = first;
    int[] sorted = Arrays.copyOfRange(starts, first, last);
    sort(sorted.clone(), sorted, 0, sorted.length);
    int repeated = 0;
    for (int i = 0; i + 1 < sorted.length; i++) {
      if (compare(sorted[i], sorted[i + 1]) == 0) {
        sorted[repeated++] = sorted[i];
      }
    }
    if (repeated == 0) {
      return end;
    }
    steps.accept(end - starts[first]);
    Arrays.sort(sorted, 0, repeated);
    int length = starts[first];
    for (int i = first; i < last; i++) {
      if (Arrays.binarySearch(sorted, 0, repeated, starts[i]) < 0) {
        int bytes = (i + 1 < last ? starts[i + 1] : end) - starts[i];
        System.arraycopy(text, starts[i], text, length, bytes);
        length += bytes;
      }
    }
    return length;
  }

  /** A stable merge sort into {@code into}; both begin with the same offsets. */
  private void sort(int[] spare, int[] into, int from, int to) {
    if (to - from < 2) {
      return;
    }
    int middle = (from + to) >>> 1;
    sort(into, spare, from, middle);
    sort(into, spare, middle, to);
    int left = from;
    int right = middle;
    for (int i = from; i < to; i++) {
      boolean takesLeft = right == to || left < middle && compare(spare[left], spare[right]) <= 0;
      into[i] = takesLeft ? spare[left++] : spare[right++];
    }
  }

  private int compare(int one, int other) {
    int i = 1;
    boolean escaped = false;
    while (text[one + i] == text[other + i] && (escaped || text[one + i] != '"')) {
      escaped = !escaped && text[one + i] == '\\';
      i++;
    }
    steps.accept(STEPS_PER_COMPARISON + i / 2);
    return text[one + i] - text[other + i];
  }
}
