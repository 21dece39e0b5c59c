package io.raftwood.change;

import io.raftwood.bytes.Bytes;

/**
 * Is told of the Redis keys that a replica has changed, once queries see the changes. It runs on
 * the apply thread, so it has to be as quick as a lookup, and must not throw.
 */
public interface KeyListener {
  KeyListener NONE =
      new KeyListener() {
        @Override
        public void changed(int database, Bytes key) {}

        @Override
        public void missed() {}
      };

  void changed(int database, Bytes key);

  /** Any key may have changed. */
  void missed();
}
