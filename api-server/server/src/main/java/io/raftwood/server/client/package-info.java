/**
 * The protocol-independent parts of request handling: outcomes, memory budgets, the threads for
 * long reads, and the slow log.
 */
package io.raftwood.server.client;
