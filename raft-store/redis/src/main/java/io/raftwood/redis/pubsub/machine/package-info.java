/**
 * The subscriptions of all nodes as rows of a data group, and the state machine that keeps them.
 */
package io.raftwood.redis.pubsub.machine;
