/** The import from a running hustdb. */
package io.raftwood.cli.transfer.hustdb;
