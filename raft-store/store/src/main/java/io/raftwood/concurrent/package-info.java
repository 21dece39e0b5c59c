/** Daemon threads, and the failures of futures. */
package io.raftwood.concurrent;
