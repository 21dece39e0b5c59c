/**
 * Replica placement: operators' requests, and the steps that bring the groups to the wanted
 * placement. {@link io.raftwood.membership.placement.PlacementStep} decides, as a pure function.
 */
package io.raftwood.membership.placement;
