/**
 * Redis' pub/sub on one node: its subscribers, the commands that tell the groups of them, and the
 * delivery of committed messages and keyspace notifications.
 */
package io.raftwood.redis.pubsub;
