package io.raftwood.server.http;

import java.util.concurrent.Executor;

/**
 * The state of one I/O thread.
 *
 * @param open the requests in flight on the thread
 * @param executor runs tasks on the thread
 */
record IoContext(OpenRequests open, Executor executor) {}
