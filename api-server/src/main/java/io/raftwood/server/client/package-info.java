/**
 * What the requests of all client protocols share: outcomes, memory budgets, the threads for long
 * reads, and the slow log.
 */
package io.raftwood.server.client;
