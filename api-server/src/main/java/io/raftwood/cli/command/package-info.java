/**
 * What every command has, whatever it does: its place among the others, its standard streams, and
 * how it ends.
 */
package io.raftwood.cli.command;
