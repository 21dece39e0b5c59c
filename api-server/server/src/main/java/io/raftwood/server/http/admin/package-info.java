/**
 * The endpoints for operators, {@code /admin/...}, those for probes and metrics, and the slot table
 * of hustdb's operators.
 */
package io.raftwood.server.http.admin;
