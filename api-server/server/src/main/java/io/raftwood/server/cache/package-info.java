/** This node's part in the cache: its memory and its replicas of cache groups. */
package io.raftwood.server.cache;
