package io.raftwood.server.http.hustdb;

import io.raftwood.admin.LaggingVoters;
import io.raftwood.cache.CacheStore;
import java.util.function.BooleanSupplier;

/**
 * The dependencies of the cache endpoints.
 *
 * @param lagging finds the node that the {@code Fail} header names
 * @param isOff whether the cluster has no cache: it has never begun, or was disabled
 */
public record CacheService(CacheStore store, LaggingVoters lagging, BooleanSupplier isOff) {
  /** For the entries of {@code database}. */
  public CacheService in(int database) {
    return new CacheService(store.in(database), lagging, isOff);
  }
}
