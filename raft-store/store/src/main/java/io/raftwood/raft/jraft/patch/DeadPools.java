package io.raftwood.raft.jraft.patch;

import com.alipay.remoting.ConnectionManager;
import com.alipay.remoting.DefaultConnectionManager;
import com.alipay.remoting.Url;
import java.util.Map;
import java.util.concurrent.Future;

/**
 * Allows redialing a peer whose connection was closed while it was being made: Bolt 1.6.12 keeps
 * the pool with that connection for ten minutes, and makes no other one.
 */
final class DeadPools {
  private DeadPools() {}

  /** Forgets the pool for {@code url} if it is complete and has no connection that is open. */
  static void forget(ConnectionManager manager, Url url) {
    Map<String, ? extends Future<?>> pools = ((DefaultConnectionManager) manager).getConnPools();
    String key = url.getUniqueKey();
    Future<?> pool = pools.get(key);
    if (pool != null && pool.isDone() && manager.get(key) == null) {
      // This pool only: another thread may have begun a new one meanwhile.
      pools.remove(key, pool);
    }
  }
}
