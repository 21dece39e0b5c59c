/** Replica placement: the rules, and a planner that obeys them. */
package io.raftwood.cluster.placement;
