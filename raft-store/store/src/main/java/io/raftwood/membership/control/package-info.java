/**
 * The control loops that bring the cluster to what its map asks for. They know a node only through
 * ports, so that a simulation can run them in virtual time.
 */
package io.raftwood.membership.control;
