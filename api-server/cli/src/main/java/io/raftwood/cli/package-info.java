/**
 * The command line program {@code raftwood}: command dispatch and exit codes.
 *
 * <p>Belongs here: the main class, option defaults, and commands that are too small for a package
 * of their own. Does not belong here: a node's own work; commands reach a cluster over HTTP only.
 * They run on the main thread.
 */
package io.raftwood.cli;
