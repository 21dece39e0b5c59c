/** Unsafe recovery after a majority is lost; it runs on a survivor in place of the server. */
package io.raftwood.server.recovery;
