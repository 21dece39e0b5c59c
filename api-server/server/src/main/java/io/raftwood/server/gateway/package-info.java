/** {@code POST /redis}: the gateway from HTTP to the Redis endpoint, above both protocols. */
package io.raftwood.server.gateway;
