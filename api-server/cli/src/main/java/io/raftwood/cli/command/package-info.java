/** The base of all commands: subcommand groups, shared options, standard streams and exit codes. */
package io.raftwood.cli.command;
