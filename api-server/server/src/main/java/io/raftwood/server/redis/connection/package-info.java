/** A Redis connection's I/O: reads requests, runs them in order, and writes their replies. */
package io.raftwood.server.redis.connection;
