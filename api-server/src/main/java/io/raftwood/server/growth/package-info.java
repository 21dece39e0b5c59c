/** This node's part in growth: its answer to surveys, and metrics. */
package io.raftwood.server.growth;
