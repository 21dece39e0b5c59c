package io.raftwood.server.http.call;

import java.util.List;

/**
 * The access that a request needs.
 *
 * @param database the one whose records, trees and cache entries it uses
 */
public record Permission(Access access, int database) {
  /** The databases that the user must have. */
  public List<Integer> databases() {
    return access == Access.READ || access == Access.WRITE ? List.of(database) : List.of();
  }
}
