/** {@code /batch}: many calls in one request, as JSON lines or as bytes. */
package io.raftwood.server.http.batch;
