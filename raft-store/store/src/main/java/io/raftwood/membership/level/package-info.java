/**
 * Raising a cluster's {@link io.raftwood.level.FeatureLevel}: every member records on disk that it
 * supports the level, then the meta group is raised, then each other group.
 */
package io.raftwood.membership.level;
