/** The cluster's side of a transfer: reading its records, and writing items in batches. */
package io.raftwood.cli.transfer.cluster;
