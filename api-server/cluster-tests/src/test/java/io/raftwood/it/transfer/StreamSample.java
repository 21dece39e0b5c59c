package io.raftwood.it.transfer;

import java.util.List;

/** Gives the stream {@code x}, with the entries 1-1 to 1-1500 at least, all that it can have. */
final class StreamSample {
  static final List<String> WRITES =
      List.of(
          "XGROUP CREATE x g 0",
          "XREADGROUP GROUP g ann COUNT 1100 STREAMS x >",
          "XCLAIM x g bob 0 1-7 IDLE 9000000",
          "XACK x g 1-5",
          "XDEL x 1-3 1-1500",
          "XGROUP CREATECONSUMER x g cy",
          "XGROUP CREATE x h $",
          "PEXPIRE x 9876543",
          "XGROUP CREATE empty g $ MKSTREAM",
          "XSETID empty 9-9");

  /** A copy answers these as its original does. */
  static final List<String> PROBES =
      List.of(
          "XRANGE x - +",
          "XINFO GROUPS x",
          "XPENDING x g",
          "PEXPIRETIME x",
          "XAUTOCLAIM x g dan 8000000 0",
          "XGROUP CREATECONSUMER x g cy",
          "XINFO GROUPS empty",
          "XADD empty 9-* f v");

  private StreamSample() {}
}
