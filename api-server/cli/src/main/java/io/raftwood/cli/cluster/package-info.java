/**
 * {@code raftwood cluster}: the generator of a new cluster's certificates and configuration files.
 *
 * <p>Belongs here: the directory layout, and how its files are written. Does not belong here:
 * requests to nodes, and how certificates are made ({@code tls}).
 */
package io.raftwood.cli.cluster;
