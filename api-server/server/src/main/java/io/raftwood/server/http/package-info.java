/**
 * The HTTP server of a node: connections, TLS, requests from their first byte to their response.
 * The packages below it hold the endpoints.
 *
 * <p>These packages see the stores through ports only, such as {@link io.raftwood.kv.KvStore} and
 * {@link io.raftwood.admin.ClusterAdmin}. Everything about a request happens on the I/O thread of
 * its connection; no method blocks. Results of the stores come back through {@link
 * io.raftwood.server.client.port.IoThreadExecutor}.
 */
package io.raftwood.server.http;
