package io.raftwood.server.http.hustdb;

import io.raftwood.admin.LaggingVoters;
import io.raftwood.cache.CacheStore;

/**
 * The dependencies of the cache endpoints.
 *
 * @param lagging finds the node that the {@code Fail} header names
 */
public record CacheService(CacheStore store, LaggingVoters lagging) {
  /** For the entries of {@code database}. */
  public CacheService in(int database) {
    return new CacheService(store.in(database), lagging);
  }
}
