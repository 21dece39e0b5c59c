/**
 * The {@code watch} endpoint, which sends changes as they happen.
 *
 * <p>This package has the parameters, cursors, initial state and response formats. The changes come
 * from the store's {@code watch} package, and {@code server.http} writes streamed responses.
 */
package io.raftwood.server.http.watch;
