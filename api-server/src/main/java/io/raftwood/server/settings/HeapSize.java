package io.raftwood.server.settings;

/** What a node needs of the Java heap. Pure functions. */
public final class HeapSize {
  /** For caches, and for the copies of the largest entry while it is replicated and applied. */
  private static final long BASE_BYTES = 416L << 20;

  private HeapSize() {}

  /**
   * A follower cannot refuse a committed entry. With too small a heap it would end there, and again
   * at every start.
   *
   * @param watchBytes what the newest changes take
   * @throws StartFailedException when {@code heapBytes} are too few
   */
  public static void require(long heapBytes, long watchBytes) {
    long least = BASE_BYTES + watchBytes;
    if (heapBytes < least) {
      throw new StartFailedException(
          ("the heap has %d MiB, too little to apply the largest entry: set RAFTWOOD_HEAP to %dm or"
                  + " more (%d MiB and watch.memory)")
              .formatted(heapBytes >> 20, ((least - 1) >> 20) + 1, BASE_BYTES >> 20));
    }
  }
}
