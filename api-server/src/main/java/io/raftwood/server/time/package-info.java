/**
 * The lag of replicated time as operators see it: alarm, metric, and the step that they ask for.
 */
package io.raftwood.server.time;
