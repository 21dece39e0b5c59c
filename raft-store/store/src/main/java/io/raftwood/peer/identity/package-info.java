/** Which cluster and which node a message is meant for, with or without TLS. */
package io.raftwood.peer.identity;
