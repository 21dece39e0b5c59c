/** The replicas that run on this node, with their machines, tasks and metrics. */
package io.raftwood.server.replica;
