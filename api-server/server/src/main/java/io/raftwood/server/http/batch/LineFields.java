package io.raftwood.server.http.batch;

import io.raftwood.bytes.Bytes;

/** The fields of one line of a request as they are read, in any order. */
interface LineFields<T> {
  /** Whether the field {@code name} names the line's call. */
  boolean isCall(String name);

  /**
   * Sets the name of the call.
   *
   * @param field the field that held the name
   */
  void call(String field, String name);

  /** Takes another field. */
  void take(String name, Bytes value);

  /**
   * The complete line.
   *
   * @param number of the line, from 1
   */
  T line(int number);
}
