/** Assembles the Redis service, for a node's clients and for its warm-up. */
package io.raftwood.server.assembly;
