/** The items that an export or import carries, and their JSON lines. */
package io.raftwood.cli.transfer.item;
