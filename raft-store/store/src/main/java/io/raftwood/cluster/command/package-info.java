/** The commands of the meta group, their results, and the encoding of both. */
package io.raftwood.cluster.command;
