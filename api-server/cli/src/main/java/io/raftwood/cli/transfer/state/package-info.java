/** The files that a run keeps for the next one: its checkpoint, and the keys that it left out. */
package io.raftwood.cli.transfer.state;
