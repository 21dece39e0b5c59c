/**
 * The Redis commands that a node serves by itself: those about the connection, the server,
 * transactions, subscriptions and Sentinel.
 */
package io.raftwood.server.redis.command;
