/** The move from a running hustdb, and the way back. */
package io.raftwood.cli.transfer.hustdb;
