/** This node's part in growth: its reply to surveys, and metrics. */
package io.raftwood.server.growth;
