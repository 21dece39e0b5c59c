/** This node's implementation of the admin API: status, readiness, alarms and node-wide metrics. */
package io.raftwood.server.admin;
