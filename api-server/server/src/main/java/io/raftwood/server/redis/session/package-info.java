/** The state of one Redis connection: user, database, transaction, subscriptions and memory. */
package io.raftwood.server.redis.session;
