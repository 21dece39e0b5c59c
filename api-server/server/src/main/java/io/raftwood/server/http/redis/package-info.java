/** The HTTP endpoints for the keys and commands of Redis. */
package io.raftwood.server.http.redis;
