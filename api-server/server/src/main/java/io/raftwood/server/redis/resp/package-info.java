/**
 * The protocol of Redis, RESP2 and RESP3: from bytes to requests, from replies to bytes. Knows
 * neither sockets nor commands.
 */
package io.raftwood.server.redis.resp;
