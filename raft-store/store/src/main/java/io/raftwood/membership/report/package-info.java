/**
 * Node status reports, exchanged twice a second, and what follows from them: liveness, replication
 * lag and each group's free disk space.
 */
package io.raftwood.membership.report;
