package io.raftwood.server.http;

import java.util.concurrent.Executor;

/**
 * What belongs to one I/O thread.
 *
 * @param open its requests
 * @param executor hands it tasks
 */
record IoContext(OpenRequests open, Executor executor) {}
