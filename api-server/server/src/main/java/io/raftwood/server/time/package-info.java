/** Administration of replicated time: alarms and metrics for its lag, and manual steps. */
package io.raftwood.server.time;
