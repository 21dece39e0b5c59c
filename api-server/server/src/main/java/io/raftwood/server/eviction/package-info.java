/** Runs the size limits of Redis databases on a node: their thread, administration and metrics. */
package io.raftwood.server.eviction;
