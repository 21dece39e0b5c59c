/** The cluster port: the protocol of Redis Cluster, for one shard that has all slots. */
package io.raftwood.server.redis.cluster;
