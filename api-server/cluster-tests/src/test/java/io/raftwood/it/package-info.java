/**
 * Tests of whole clusters on loopback, with their workloads and checks. A {@code *Test} has the tag
 * {@code cluster} and an {@link io.raftwood.it.EmbeddedCluster}; an {@code *IT} may start server
 * processes. Sizes are system properties (see {@link io.raftwood.it.TestSettings}).
 */
package io.raftwood.it;
