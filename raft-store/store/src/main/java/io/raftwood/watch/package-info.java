/**
 * The watch service: delivers changes to watchers on any node.
 *
 * <p>Belongs here: the port {@link io.raftwood.watch.ChangeFeed}, matching changes to watchers,
 * fetching changes from other nodes. Does not belong here: what a change is and where a replica
 * keeps it (see {@code change}), HTTP.
 */
package io.raftwood.watch;
