/** TLS between nodes: each side is authenticated before any message is read. */
package io.raftwood.peer.tls;
