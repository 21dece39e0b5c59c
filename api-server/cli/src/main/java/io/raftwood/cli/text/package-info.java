/** Bytes as text: how arguments are read, and how results are printed as tables, JSON or raw. */
package io.raftwood.cli.text;
