/**
 * The run of {@code import --follow}: its link to the source, its phases and its warnings. The log
 * of changes and their application belong in {@code changes}.
 */
package io.raftwood.cli.transfer.follow;
