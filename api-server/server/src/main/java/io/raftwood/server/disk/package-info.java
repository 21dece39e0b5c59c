/** Monitoring of the data directory's free disk space. */
package io.raftwood.server.disk;
