/** The last hour of the cluster's main metrics, which every node keeps in memory. */
package io.raftwood.server.history;
