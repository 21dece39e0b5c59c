/**
 * How a cluster gets to a higher {@link io.raftwood.level.FeatureLevel}: every member notes on its
 * disk that it reads the level, then the meta group is raised, then each other group.
 */
package io.raftwood.membership.level;
