/**
 * Request routing: finds a slot's group and its leader, forwards to it over the Raft port, retries
 * while that is safe, and falls back to a stale read when no leader replies.
 *
 * <p>Belongs here: where a request goes and what a failure on the way means. Does not belong here:
 * what a command does, HTTP, JRaft, how the cluster map came about (see {@code membership}).
 */
package io.raftwood.routing;
