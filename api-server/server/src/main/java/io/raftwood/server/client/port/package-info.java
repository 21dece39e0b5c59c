/** The listening ports of all client protocols: I/O threads, connection limits and TLS. */
package io.raftwood.server.client.port;
