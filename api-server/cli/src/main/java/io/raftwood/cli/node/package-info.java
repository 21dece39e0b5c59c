/** Shared support for commands that launch nodes or query individual ones. */
package io.raftwood.cli.node;
