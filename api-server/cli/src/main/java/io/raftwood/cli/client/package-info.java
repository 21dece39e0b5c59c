/**
 * The HTTP client of the command line: credentials, TLS, retries and failover.
 *
 * <p>Belongs here: what all commands that contact nodes have in common. Does not belong here: the
 * meaning of a request or a rejection. Commands run on the main thread; each request has its own
 * thread, so that a node that stops reading cannot block the command.
 */
package io.raftwood.cli.client;
