/**
 * Point-in-time recovery on a node: the limits of its replicas' history, and replays for backups.
 */
package io.raftwood.server.history;
