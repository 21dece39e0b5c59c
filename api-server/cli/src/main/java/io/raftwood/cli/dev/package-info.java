/** {@code raftwood dev} and {@code raftwood class-data}: nodes as processes on this machine. */
package io.raftwood.cli.dev;
