/** Client-side caching: which keys the clients of a node have read, and their invalidation. */
package io.raftwood.redis.tracking;
