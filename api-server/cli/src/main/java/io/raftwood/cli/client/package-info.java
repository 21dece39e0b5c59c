/**
 * The command line's side of the client library's transport: options, credentials, the check of the
 * feature level, and the messages and exit codes of failures.
 *
 * <p>Belongs here: what all commands that contact nodes have in common. Does not belong here: the
 * meaning of a request or a rejection, or failover and retries.
 */
package io.raftwood.cli.client;
