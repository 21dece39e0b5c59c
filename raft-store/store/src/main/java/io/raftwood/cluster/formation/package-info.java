/** Cluster formation (bootstrap): the initial members, groups and voters. */
package io.raftwood.cluster.formation;
