/** Healing: whether a node is dead, and who gets its replicas. */
package io.raftwood.membership.healing;
