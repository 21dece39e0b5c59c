/**
 * What the client library and the command line share: HTTP, failover, retries, paging and resumed
 * streams. It is not part of the public API, and may change in any release.
 *
 * <p>Belongs here: how a request reaches some node. Does not belong here: what it means. Each
 * attempt has a thread of its own, so that a node that stops reading cannot block the caller.
 */
package io.raftwood.client.transport;
