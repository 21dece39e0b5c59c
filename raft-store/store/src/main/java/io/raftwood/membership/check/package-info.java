/** Consistency checks, which compare replicas at one log index, and on-demand snapshots. */
package io.raftwood.membership.check;
